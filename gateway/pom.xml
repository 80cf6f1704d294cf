<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.clienttelemetry</groupId>
        <artifactId>kafka-client-telemetry-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>

    <artifactId>kafka-client-telemetry-gateway</artifactId>
    <name>Kafka Client Telemetry: gateway</name>
    <description>A Kroxylicious filter that plays the broker's side of KIP-714 and KIP-1313.</description>

    <properties>
        <!-- These are the versions that Kroxylicious ${kroxylicious.version} uses. -->
        <kafka.version>4.0.0</kafka.version>
        <!-- The newest Kroxylicious API that the filter is compiled against. That API refers to a class that
             kafka-clients 4.2 has moved, so it needs an older kafka-clients. -->
        <newer.kroxylicious-api.version>0.19.0</newer.kroxylicious-api.version>
        <newer.kafka.version>4.1.1</newer.kafka.version>
        <jackson-annotations.version>2.18.3</jackson-annotations.version>
        <zstd-jni.version>1.5.6-6</zstd-jni.version>
        <lz4-java.version>1.8.0</lz4-java.version>
        <snappy-java.version>1.1.10.5</snappy-java.version>
        <micrometer.version>1.14.6</micrometer.version>
        <it.forks>1</it.forks>
    </properties>

    <dependencies>
        <!-- Bundled in the gateway's jar. -->
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry</artifactId>
            <version>${project.version}</version>
        </dependency>

        <!-- The proxy provides these libraries. -->
        <dependency>
            <groupId>io.kroxylicious</groupId>
            <artifactId>kroxylicious-api</artifactId>
            <version>${kroxylicious.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-clients</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.github.luben</groupId>
            <artifactId>zstd-jni</artifactId>
            <version>${zstd-jni.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.lz4</groupId>
            <artifactId>lz4-java</artifactId>
            <version>${lz4-java.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.xerial.snappy</groupId>
            <artifactId>snappy-java</artifactId>
            <version>${snappy-java.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-annotations</artifactId>
            <version>${jackson-annotations.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-core</artifactId>
            <version>${micrometer.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
            <scope>provided</scope>
        </dependency>

        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry-testing</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- ExampleIT runs the gateway's quickstart. -->
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry-examples</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- The differential test compares the gateway with Kafka's own implementation. -->
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-server</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.logging.log4j</groupId>
            <artifactId>log4j-slf4j-impl</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.logging.log4j</groupId>
            <artifactId>log4j-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <finalName>kafka-client-telemetry-gateway-${project.version}</finalName>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <resource>
                <directory>..</directory>
                <targetPath>META-INF</targetPath>
                <includes>
                    <include>LICENSE</include>
                    <include>NOTICE</include>
                </includes>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <createDependencyReducedPom>true</createDependencyReducedPom>
                            <shadedArtifactAttached>false</shadedArtifactAttached>
                            <artifactSet>
                                <!-- The plugin's jar already contains its relocated dependencies. -->
                                <includes>
                                    <include>dev.clienttelemetry:kafka-client-telemetry</include>
                                </includes>
                            </artifactSet>
                            <filters>
                                <filter>
                                    <artifact>dev.clienttelemetry:kafka-client-telemetry</artifact>
                                    <excludes>
                                        <exclude>META-INF/MANIFEST.MF</exclude>
                                        <exclude>META-INF/maven/**</exclude>
                                        <exclude>META-INF/LICENSE</exclude>
                                        <exclude>META-INF/NOTICE</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                            <transformers>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                            </transformers>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- FiveParameterFilter is compiled against these jars, and NewerHostTest loads them. -->
                        <id>newer-host</id>
                        <phase>generate-resources</phase>
                        <goals>
                            <goal>copy</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.directory}/newer-host</outputDirectory>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>io.kroxylicious</groupId>
                                    <artifactId>kroxylicious-api</artifactId>
                                    <version>${newer.kroxylicious-api.version}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.kafka</groupId>
                                    <artifactId>kafka-clients</artifactId>
                                    <version>${newer.kafka.version}</version>
                                </artifactItem>
                            </artifactItems>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.cyclonedx</groupId>
                <artifactId>cyclonedx-maven-plugin</artifactId>
            </plugin>
            <plugin>
                <!-- Kroxylicious 0.19's API cannot be a dependency: its parent POM is not on Maven Central. -->
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>kroxylicious-0.19</id>
                        <phase>process-classes</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <javac srcdir="src/main/java-kroxylicious-0.19" destdir="${project.build.outputDirectory}"
                                       release="${maven.compiler.release}" encoding="UTF-8" debug="true"
                                       includeantruntime="false" fork="true">
                                    <compilerarg value="-parameters"/>
                                    <compilerarg value="-Xlint:all,-processing,-serial,-classfile"/>
                                    <compilerarg value="-Werror"/>
                                    <classpath>
                                        <fileset dir="${project.build.directory}/newer-host" includes="kroxylicious-api-*.jar"/>
                                        <path refid="maven.compile.classpath"/>
                                    </classpath>
                                </javac>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <argLine>@{argLine} ${test.g1}</argLine>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <classesDirectory>${project.build.outputDirectory}</classesDirectory>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
