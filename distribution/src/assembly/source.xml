<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
    <id>source</id>
    <formats>
        <format>tar.gz</format>
    </formats>
    <baseDirectory>${archive.source}</baseDirectory>
    <fileSets>
        <!-- These are listed by name, so that other files in a checkout are not included. -->
        <fileSet>
            <directory>..</directory>
            <outputDirectory>/</outputDirectory>
            <!-- The default excludes would remove .gitignore. -->
            <useDefaultExcludes>false</useDefaultExcludes>
            <includes>
                <include>.editorconfig</include>
                <include>.gitattributes</include>
                <include>.github/**</include>
                <include>.gitignore</include>
                <include>.grype.yaml</include>
                <include>.mvn/**</include>
                <include>*.md</include>
                <include>LICENSE</include>
                <include>NOTICE</include>
                <include>licenses/*</include>
                <include>pom*.xml</include>
                <include>src/**</include>
                <include>*/pom*.xml</include>
                <include>*/README.md</include>
                <include>*/src/**</include>
                <include>examples/**</include>
                <include>testing/kafka/**</include>
                <include>testing/kroxylicious/**</include>
            </includes>
            <excludes>
                <exclude>target/**</exclude>
                <exclude>*/target/**</exclude>
                <!-- The release plugin's files, such as pom.xml.releaseBackup. -->
                <exclude>**/pom*.xml.*</exclude>
                <exclude>**/release.properties</exclude>
                <!-- The next file set adds the scripts. -->
                <exclude>cli/src/main/dist/bin/*</exclude>
                <exclude>examples/gateway/run.sh</exclude>
                <exclude>examples/quickstart.sh</exclude>
                <exclude>src/build/*.sh</exclude>
            </excludes>
            <fileMode>0644</fileMode>
            <directoryMode>0755</directoryMode>
        </fileSet>
        <fileSet>
            <directory>..</directory>
            <outputDirectory>/</outputDirectory>
            <includes>
                <include>.ci/**</include>
                <include>cli/src/main/dist/bin/*</include>
                <include>examples/gateway/run.sh</include>
                <include>examples/quickstart.sh</include>
                <include>src/build/*.sh</include>
            </includes>
            <fileMode>0755</fileMode>
            <directoryMode>0755</directoryMode>
        </fileSet>
    </fileSets>
</assembly>
