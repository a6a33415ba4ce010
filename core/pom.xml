<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.fusebox</groupId>
    <artifactId>fusebox</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>fusebox-core</artifactId>
  <name>Fusebox core</name>
  <description>The protocol as pure state machines: no threads, no I/O, no clock of its own.</description>

  <properties>
    <skipPitest>false</skipPitest>
    <targetClasses>dev.fusebox.core.cut.*,dev.fusebox.core.fuse.*,dev.fusebox.core.suspect.*,dev.fusebox.core.overlay.*</targetClasses>
    <targetTests>${targetClasses}</targetTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
