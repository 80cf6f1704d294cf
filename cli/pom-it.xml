<?xml version="1.0" encoding="UTF-8"?>
<!-- Only the integration tests need the plugin's jar. With them here, the rest of cli is built beside the plugin. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.clienttelemetry</groupId>
        <artifactId>kafka-client-telemetry-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>

    <artifactId>kafka-client-telemetry-cli-it</artifactId>
    <packaging>pom</packaging>
    <name>Kafka Client Telemetry: cli, integration tests</name>
    <description>Runs the integration tests that the module cli has compiled.</description>

    <properties>
        <!-- Not for Maven Central. -->
        <skipPublishing>true</skipPublishing>
        <gpg.skip>true</gpg.skip>
        <slf4j.version>${slf4j2.version}</slf4j.version>
        <!-- The gateway is built at the same time, and both should end together. -->
        <it.forks>2</it.forks>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry-cli</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- Built first, because the tests install its jar in a broker. -->
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
            <type>pom</type>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry-testing</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
            <version>${slf4j.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-streams</artifactId>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>org.rocksdb</groupId>
                    <artifactId>rocksdbjni</artifactId>
                </exclusion>
                <exclusion>
                    <!-- It would replace the version that the command line ships. -->
                    <groupId>com.fasterxml.jackson.core</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- Only for its axe-core script. -->
        <dependency>
            <groupId>com.deque.html.axe-core</groupId>
            <artifactId>selenium</artifactId>
            <version>${axe-core.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
    </dependencies>

    <build>
        <directory>target/it</directory>
        <plugins>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <testClassesDirectory>target/test-classes</testClassesDirectory>
                    <reportsDirectory>target/failsafe-reports</reportsDirectory>
                    <systemPropertyVariables>
                        <matrix.full>${matrix.full}</matrix.full>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
