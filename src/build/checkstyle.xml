<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
        "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Checks that the formatter cannot make. Formatting itself is left to Spotless, in pom-lint.xml. -->
<module name="Checker">
    <property name="severity" value="error"/>
    <module name="SuppressWarningsFilter"/>
    <module name="RegexpSingleline">
        <property name="id" value="sleep"/>
        <property name="format" value="Thread\.sleep\(|TimeUnit\.[A-Z]+\.sleep\("/>
        <property name="message" value="No sleeping: inject a clock, or await a condition with a deadline."/>
    </module>
    <module name="JavadocPackage"/>
    <module name="TreeWalker">
        <module name="SuppressWarningsHolder"/>
        <module name="OuterTypeNumber"/>
        <module name="AvoidStarImport"/>
        <module name="UnusedImports"/>
        <module name="RedundantImport"/>
        <module name="IllegalImport">
            <property name="illegalPkgs" value="sun"/>
        </module>
        <module name="EmptyCatchBlock"/>
        <module name="EmptyStatement"/>
        <module name="EqualsHashCode"/>
        <module name="FallThrough"/>
        <module name="StringLiteralEquality"/>
        <module name="SimplifyBooleanExpression"/>
        <module name="SimplifyBooleanReturn"/>
        <module name="UnnecessarySemicolonAfterTypeMemberDeclaration"/>
        <module name="ModifierOrder"/>
        <module name="NeedBraces"/>
        <module name="OneTopLevelClass"/>
        <module name="OuterTypeFilename"/>
        <module name="HideUtilityClassConstructor"/>
        <module name="FinalClass"/>
        <module name="MissingJavadocType">
            <property name="scope" value="public"/>
        </module>
        <module name="TypeName">
            <property name="format" value="^(?!.*(Manager|Helper|Util|Utils|Impl|Common)$)[A-Z][A-Za-z0-9]*$"/>
            <message key="name.invalidPattern"
                     value="Name the class after the concept that it represents: ''{0}'' says nothing about the domain."/>
        </module>
    </module>
</module>
