# An image of client-metrics. The build context is the unpacked archive of the command line:
#   docker build -f Dockerfile -t registry.example.com/client-metrics:0.1.0 client-metrics-0.1.0
FROM eclipse-temurin:21-jre
COPY . /opt/client-metrics
USER 65532
ENTRYPOINT ["/opt/client-metrics/bin/client-metrics"]
