<?xml version="1.0" encoding="UTF-8"?>
<!--
  Installs a Kroxylicious proxy from its released runtime. This is not a module of the build. KroxyliciousProxy runs it as
      mvn -f testing/kroxylicious/pom.xml -Dkroxylicious.version=0.12.0 -DoutputDirectory=DIRECTORY dependency:copy-dependencies
  0.12.0 is the newest version whose runtime and dependencies are all on Maven Central.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.clienttelemetry</groupId>
    <artifactId>kafka-client-telemetry-testing-proxy</artifactId>
    <version>0</version>
    <packaging>pom</packaging>
    <name>Kafka Client Telemetry: a proxy for the tests and the quickstarts</name>

    <properties>
        <kroxylicious.version>0.12.0</kroxylicious.version>
        <log4j.version>2.25.5</log4j.version>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.kroxylicious</groupId>
            <artifactId>kroxylicious-runtime</artifactId>
            <version>${kroxylicious.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.logging.log4j</groupId>
            <artifactId>log4j-slf4j2-impl</artifactId>
            <version>${log4j.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.logging.log4j</groupId>
            <artifactId>log4j-core</artifactId>
            <version>${log4j.version}</version>
        </dependency>
    </dependencies>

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
