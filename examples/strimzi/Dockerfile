# Strimzi's image with the plugin's jar on Kafka's class path, for Kubernetes versions without image volumes. The build
# context is a directory that contains the jar.
FROM quay.io/strimzi/kafka:1.3.1-kafka-4.3.2
COPY kafka-client-telemetry-*.jar /opt/kafka/libs/

# To replace zstd-jni as SECURITY.md advises, put the new jar into the build context, and uncomment these lines. Replace
# snappy-java in the same way. These lines have not run on Strimzi's image.
#USER root
#RUN rm /opt/kafka/libs/zstd-jni-*.jar
#COPY zstd-jni-*.jar /opt/kafka/libs/
#USER 1001
