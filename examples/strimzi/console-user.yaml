# The console's principal. The User Operator stores its certificate and key in a Secret with the same name.
# Do not enable the User Operator for this file: it deletes the ACLs, SCRAM credentials and quotas of every user without a
# KafkaUser. src/site/markdown/kubernetes.md describes how to use a user that is created by hand instead.
#
# WARNING: With allow.everyone.if.no.acl.found=true, the first ACL on a resource closes it to everyone else, so the ACLs on "*"
# and on the cluster lock out applications that have no ACLs. On such a cluster, keep only the ACL on client-telemetry, and add
# DescribeConfigs to its operations. For resources that already have ACLs, see
# src/site/markdown/installation.md#if-resources-without-acls-are-open.
# On such a cluster, delete the topic client-telemetry before this user, or everyone can read the topic.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: client-metrics-console
  labels:
    strimzi.io/cluster: my-cluster
spec:
  authentication:
    type: tls
  # Remove this section if the Kafka resource has no authorization.
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: client-telemetry}
        operations: [Read]
      - resource: {type: topic, name: "*"}
        operations: [Describe, DescribeConfigs]
      - resource: {type: group, name: "*"}
        operations: [Describe]
      - resource: {type: transactionalId, name: "*"}
        operations: [Describe]
      - resource: {type: cluster}
        operations: [Describe]
