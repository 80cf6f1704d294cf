<?xml version="1.0" encoding="UTF-8"?>
<!--
  Installs a Kafka broker from its released artifacts. This is not a module of the build. KafkaDistribution runs it as
      mvn -f testing/kafka/pom.xml -P kafka-4 -Dkafka.version=4.4.0 -DoutputDirectory=DIRECTORY dependency:copy-dependencies
  with the profile of Kafka's major version, which chooses the matching logging backend.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.clienttelemetry</groupId>
    <artifactId>kafka-client-telemetry-testing-broker</artifactId>
    <version>0</version>
    <packaging>pom</packaging>
    <name>Kafka Client Telemetry: a broker for the tests and the quickstarts</name>

    <properties>
        <log4j.version>2.25.5</log4j.version>
        <slf4j.version>1.7.36</slf4j.version>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka_2.13</artifactId>
            <version>${kafka.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-tools</artifactId>
            <version>${kafka.version}</version>
        </dependency>
    </dependencies>

    <profiles>
        <profile>
            <id>kafka-3</id>
            <dependencies>
                <dependency>
                    <groupId>org.slf4j</groupId>
                    <artifactId>slf4j-reload4j</artifactId>
                    <version>${slf4j.version}</version>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <id>kafka-4</id>
            <dependencies>
                <dependency>
                    <groupId>org.apache.logging.log4j</groupId>
                    <artifactId>log4j-slf4j-impl</artifactId>
                    <version>${log4j.version}</version>
                </dependency>
                <dependency>
                    <groupId>org.apache.logging.log4j</groupId>
                    <artifactId>log4j-core</artifactId>
                    <version>${log4j.version}</version>
                </dependency>
            </dependencies>
        </profile>
    </profiles>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <version>3.9.0</version>
                <configuration>
                    <includeScope>runtime</includeScope>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
