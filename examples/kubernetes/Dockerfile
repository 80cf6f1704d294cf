# An image of client-metrics. The build context is the archive of the command line. Unpack it with -p, because the
# container's user does not own the files:
#   tar -xpzf client-metrics-0.1.0.tar.gz
#   docker build -f Dockerfile -t registry.example.com/client-metrics:0.1.0 client-metrics-0.1.0
FROM eclipse-temurin:21-jre
COPY . /opt/client-metrics
USER 65532
ENTRYPOINT ["/opt/client-metrics/bin/client-metrics"]
