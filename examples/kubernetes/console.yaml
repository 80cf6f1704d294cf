# client-metrics console for a Strimzi cluster. ../kustomization.yaml includes this file, and src/site/markdown/kubernetes.md
# describes how to build the image and create the Secret client-metrics-console-users.
apiVersion: v1
kind: ConfigMap
metadata:
  name: client-metrics-console
data:
  # The console reads the certificate files again whenever it recreates its Kafka clients, so it picks up renewals.
  client.properties: |
    security.protocol=SSL
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/console/ca.crt
    ssl.keystore.type=PEM
    ssl.keystore.certificate.chain=${dir:/etc/console:user.crt}
    ssl.keystore.key=${dir:/etc/console:user.key}
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: client-metrics-console
spec:
  replicas: 1
  # Only one console may write the state.
  strategy: {type: Recreate}
  selector:
    matchLabels:
      app.kubernetes.io/name: client-metrics-console
  template:
    metadata:
      labels:
        app.kubernetes.io/name: client-metrics-console
    spec:
      automountServiceAccountToken: false
      # Lets the image's user write to the volume. Changing the ownership on every start would widen the file's permissions.
      # OpenShift reportedly rejects a fixed fsGroup (untested), so remove fsGroup there. The console runs with any user id.
      securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: console
          image: registry.example.com/client-metrics:0.1.0
          args:
            - console
            - --bootstrap-server=my-cluster-kafka-bootstrap:9093
            - --command-config=/etc/console/client.properties
            - --state=/var/lib/console/state
            - --bind=0.0.0.0
            - --basic-auth-file=/etc/console/users
            # The address of your Ingress, which should terminate TLS. Alerts link to it.
            - --external-url=https://kafka-clients.example.com
          ports:
            - name: http
              containerPort: 8080
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            initialDelaySeconds: 30
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            timeoutSeconds: 5
          resources:
            # This is sized for the default heap of 1 GiB.
            requests: {cpu: 250m, memory: 1400Mi}
            limits: {memory: 1400Mi}
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: configuration, mountPath: /etc/console, readOnly: true}
            - {name: state, mountPath: /var/lib/console}
            # Kafka's compression libraries unpack native code here.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: configuration
          projected:
            sources:
              - configMap: {name: client-metrics-console}
              - secret:
                  name: client-metrics-console-users
                  items: [{key: users, path: users}]
              # The Secret of the KafkaUser. Its ca.crt is the clients' CA, which does not sign the brokers' certificates.
              - secret:
                  name: client-metrics-console
                  items: [{key: user.crt, path: user.crt}, {key: user.key, path: user.key}]
              - secret:
                  name: my-cluster-cluster-ca-cert
                  items: [{key: ca.crt, path: ca.crt}]
        - name: state
          persistentVolumeClaim: {claimName: client-metrics-console}
        - name: tmp
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: client-metrics-console
  name: client-metrics-console
spec:
  # The lag metrics are available before the console is ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: client-metrics-console
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: client-metrics-console
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 1Gi}
