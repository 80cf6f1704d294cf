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

    <artifactId>kafka-client-telemetry-distribution</artifactId>
    <!-- This is a jar without classes, because the image plugin skips modules with packaging pom. -->
    <packaging>jar</packaging>
    <name>Kafka Client Telemetry: distribution</name>
    <description>The archives and the image that operators install.</description>

    <properties>
        <!-- This module is not published to Maven Central. -->
        <skipPublishing>true</skipPublishing>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <maven.source.skip>true</maven.source.skip>
        <gpg.skip>true</gpg.skip>
        <!-- FleetIT takes longest. The other classes run one after the other beside it. -->
        <it.forks>2</it.forks>
        <archive.plugin>kafka-client-telemetry-${project.version}</archive.plugin>
        <archive.gateway>kafka-client-telemetry-gateway-${project.version}</archive.gateway>
        <archive.cli>client-metrics-${project.version}</archive.cli>
        <build.start>${maven.build.timestamp}</build.start>
        <archive.source>kafka-client-telemetry-${project.version}-src</archive.source>
    </properties>

    <dependencies>
        <!-- These have the scope provided, so that Jib does not add them to the image. -->
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry</artifactId>
            <version>${project.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry-gateway</artifactId>
            <version>${project.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry-cli</artifactId>
            <version>${project.version}</version>
            <scope>provided</scope>
        </dependency>
        <!-- Only for the build order: the summary of this module also counts the tests of dashboards. -->
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry-dashboards</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- Only for the build order: ComposeIT runs the sample applications. -->
        <dependency>
            <groupId>dev.clienttelemetry</groupId>
            <artifactId>kafka-client-telemetry-examples</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>test</scope>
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
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <version>${jackson.version}</version>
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
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-assembly-plugin</artifactId>
                <executions>
                    <execution>
                        <id>plugin</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <finalName>${archive.plugin}</finalName>
                            <descriptors>
                                <descriptor>src/assembly/plugin.xml</descriptor>
                            </descriptors>
                        </configuration>
                    </execution>
                    <execution>
                        <id>gateway</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <finalName>${archive.gateway}</finalName>
                            <descriptors>
                                <descriptor>src/assembly/gateway.xml</descriptor>
                            </descriptors>
                        </configuration>
                    </execution>
                    <execution>
                        <id>cli</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <finalName>${archive.cli}</finalName>
                            <descriptors>
                                <descriptor>src/assembly/cli.xml</descriptor>
                            </descriptors>
                        </configuration>
                    </execution>
                    <execution>
                        <id>source</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <finalName>${archive.source}</finalName>
                            <descriptors>
                                <descriptor>src/assembly/source.xml</descriptor>
                            </descriptors>
                        </configuration>
                    </execution>
                </executions>
                <configuration>
                    <appendAssemblyId>false</appendAssemblyId>
                    <attach>false</attach>
                    <tarLongFileMode>posix</tarLongFileMode>
                </configuration>
            </plugin>
            <plugin>
                <groupId>com.google.cloud.tools</groupId>
                <artifactId>jib-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>image</id>
                        <phase>package</phase>
                        <goals>
                            <goal>buildTar</goal>
                        </goals>
                    </execution>
                </executions>
                <configuration>
                    <from>
                        <image>scratch</image>
                    </from>
                    <to>
                        <image>kafka-client-telemetry:${project.version}</image>
                    </to>
                    <container>
                        <format>OCI</format>
                        <!-- The image only contains files, and cannot be run. -->
                        <entrypoint>INHERIT</entrypoint>
                        <labels>
                            <org.opencontainers.image.title>kafka-client-telemetry</org.opencontainers.image.title>
                            <org.opencontainers.image.version>${project.version}</org.opencontainers.image.version>
                            <org.opencontainers.image.licenses>Apache-2.0</org.opencontainers.image.licenses>
                        </labels>
                    </container>
                    <extraDirectories>
                        <paths>
                            <path>
                                <from>../plugin/target</from>
                                <into>/</into>
                                <includes>
                                    <include>kafka-client-telemetry-${project.version}.jar</include>
                                </includes>
                            </path>
                            <path>
                                <from>..</from>
                                <into>/</into>
                                <includes>
                                    <include>LICENSE</include>
                                    <include>NOTICE</include>
                                </includes>
                            </path>
                        </paths>
                    </extraDirectories>
                    <outputPaths>
                        <tar>${project.build.directory}/kafka-client-telemetry-${project.version}-image.tar</tar>
                    </outputPaths>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <systemPropertyVariables>
                        <project.version>${project.version}</project.version>
                        <last.release.version>${last.release.version}</last.release.version>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The summary runs in this module, because it is built last. -->
                        <id>test-summary</id>
                        <phase>${test.summary.phase}</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${skipTests}</skip>
                            <target unless="maven.test.skip">
                                <java classname="dev.clienttelemetry.testing.junit.TestSummary" classpathref="maven.test.classpath" fork="true" failonerror="true" taskname="tests">
                                    <arg value="${maven.multiModuleProjectDirectory}"/>
                                    <arg value="${build.start}"/>
                                    <arg value="${excludedGroups}"/>
                                </java>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- CycloneDX does not run offline, so only the archives of an offline build may lack these files. -->
                        <id>bills-of-materials</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${session.offline}</skip>
                            <target>
                                <condition property="bills.exist">
                                    <and>
                                        <available file="../plugin/target/${archive.plugin}-bom.json"/>
                                        <available file="../gateway/target/${archive.gateway}-bom.json"/>
                                        <available file="../cli/target/${archive.cli}-bom.json"/>
                                    </and>
                                </condition>
                                <fail unless="bills.exist" message="The bill of materials of plugin, gateway or cli is missing. Build these modules without -Dcyclonedx.skip."/>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- The image plugin requires this even though it is empty. -->
                        <id>classes</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <mkdir dir="${project.build.outputDirectory}"/>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- examples/compose mounts these files, so their names have no version. -->
                        <id>compose</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <copy file="../plugin/target/${archive.plugin}.jar" tofile="target/compose/kafka-client-telemetry.jar" overwrite="true"/>
                                <copy file="../examples/client-metrics.yaml" todir="target/compose" overwrite="true"/>
                                <replace file="target/compose/client-metrics.yaml" token="interval: 60s" value="interval: 5s"/>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Jib writes no entries for directories, and without them only root can read the archive with skopeo. -->
                        <id>image-directories</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <!-- Ant would regard an existing archive as up to date, because all entries have a fixed time. -->
                                <move file="target/${archive.plugin}-image.tar" tofile="target/image/jib.tar"/>
                                <mkdir dir="target/image/blobs/sha256"/>
                                <touch millis="0">
                                    <dirset dir="target/image"/>
                                </touch>
                                <tar destfile="target/${archive.plugin}-image.tar">
                                    <tarfileset dir="target/image" includes="blobs/"/>
                                    <tarfileset src="target/image/jib.tar"/>
                                </tar>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <id>checksums</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <!-- This is the format that sha512sum -c reads. -->
                                <checksum algorithm="SHA-512" fileext=".sha512" forceoverwrite="true" format="MD5SUM">
                                    <fileset dir="${project.build.directory}" includes="*.tar.gz,*.zip,*.tar"/>
                                </checksum>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>coverage</id>
            <dependencies>
                <!-- The report covers the direct dependencies that are not in the test scope. -->
                <dependency>
                    <groupId>dev.clienttelemetry</groupId>
                    <artifactId>kafka-client-telemetry-core</artifactId>
                    <version>${project.version}</version>
                    <scope>provided</scope>
                </dependency>
            </dependencies>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.jacoco</groupId>
                        <artifactId>jacoco-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>report</id>
                                <phase>verify</phase>
                                <goals>
                                    <goal>report-aggregate</goal>
                                </goals>
                                <configuration>
                                    <title>Kafka Client Telemetry</title>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
