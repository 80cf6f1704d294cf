<!-- The user guide for all binary archives. It keeps the checkout's directories, so that links work. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0 https://maven.apache.org/xsd/assembly-component-2.2.0.xsd">
    <fileSets>
        <fileSet>
            <directory>..</directory>
            <outputDirectory>/</outputDirectory>
            <includes>
                <!-- The first four add only the directories' own entries: see directories.xml. -->
                <include>examples</include>
                <include>examples/gateway</include>
                <include>licenses</include>
                <include>src</include>
                <include>CHANGELOG.md</include>
                <include>SECURITY.md</include>
                <include>LICENSE</include>
                <include>NOTICE</include>
                <include>licenses/*</include>
                <include>examples/README.md</include>
                <include>examples/*.yaml</include>
                <include>examples/kubernetes/**</include>
                <include>examples/gateway/*</include>
                <include>examples/grafana/**</include>
                <include>examples/prometheus/**</include>
                <include>examples/strimzi/**</include>
                <include>src/site/**</include>
            </includes>
            <excludes>
                <exclude>src/site/markdown/design/**</exclude>
                <!-- The scripts need a checkout. -->
                <exclude>**/*.sh</exclude>
            </excludes>
            <fileMode>0644</fileMode>
            <directoryMode>0755</directoryMode>
        </fileSet>
    </fileSets>
</component>
