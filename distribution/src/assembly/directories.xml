<!-- Entries for the directories of all binary archives. Even tar -p applies the user's umask to a directory that has no
     entry. Each file set is empty, so it adds only its output directory. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0 https://maven.apache.org/xsd/assembly-component-2.2.0.xsd">
    <fileSets>
        <fileSet>
            <directory>src/assembly</directory>
            <outputDirectory>/</outputDirectory>
            <excludes>
                <exclude>*/**</exclude>
            </excludes>
            <directoryMode>0755</directoryMode>
        </fileSet>
        <fileSet>
            <directory>src/assembly</directory>
            <outputDirectory>config</outputDirectory>
            <excludes>
                <exclude>*/**</exclude>
            </excludes>
            <directoryMode>0755</directoryMode>
        </fileSet>
        <fileSet>
            <directory>src/assembly</directory>
            <outputDirectory>libs</outputDirectory>
            <excludes>
                <exclude>*/**</exclude>
            </excludes>
            <directoryMode>0755</directoryMode>
        </fileSet>
    </fileSets>
</component>
