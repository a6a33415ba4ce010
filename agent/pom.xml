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
  <artifactId>fusebox-agent</artifactId>
  <name>Fusebox agent</name>
  <description>Runs the protocol of one member: transport between agents, local API, state on disk, health and metrics.</description>

  <properties>
    <fusebox.image.skip>false</fusebox.image.skip>
    <fusebox.image.name>agent</fusebox.image.name>
    <fusebox.image.main>dev.fusebox.agent.Main</fusebox.image.main>
    <fusebox.image.libraries>${project.build.directory}/fusebox-agent/lib</fusebox.image.libraries>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.fusebox</groupId>
      <artifactId>fusebox-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.fusebox</groupId>
      <artifactId>fusebox-identity</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.fusebox</groupId>
      <artifactId>fusebox-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-cli</groupId>
      <artifactId>commons-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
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

  <build>
    <plugins>
      <!-- The runnable folder, target/fusebox-agent/{bin,lib}: what runs outside Kubernetes, and what goes into the image. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/fusebox-agent/lib</outputDirectory>
          <archive>
            <!-- The agent reports its image's tag as its version. -->
            <manifestEntries>
              <Implementation-Version>${fusebox.image.tag}</Implementation-Version>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/fusebox-agent/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- The image's training run issues certificates with these. They stay out of the image. -->
            <id>training-libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeGroupIds>org.bouncycastle</includeGroupIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/training</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>launcher</id>
            <phase>prepare-package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <!-- Keeps the launcher executable, which the resources plugin does not. -->
              <executable>sh</executable>
              <arguments>
                <argument>-c</argument>
                <argument>mkdir -p "$2" &amp;&amp; cp -Rp "$1" "$2"</argument>
                <argument>launcher</argument>
                <argument>${project.basedir}/src/main/dist/bin</argument>
                <argument>${project.build.directory}/fusebox-agent</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- An archive of the classes, for the Java that the launcher finds: starts in a third of the time. -->
            <id>class-archive</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <!-- The launcher splits these options at spaces, so the paths are relative. -->
              <workingDirectory>${project.build.directory}/fusebox-agent/lib</workingDirectory>
              <environmentVariables>
                <FUSEBOX_JAVA_OPTIONS>-XX:ArchiveClassesAtExit=agent.jsa -XX:ErrorFile=../../class-archive-crash.log</FUSEBOX_JAVA_OPTIONS>
              </environmentVariables>
              <arguments>
                <argument>${project.basedir}/src/main/dist/train</argument>
                <argument>${project.build.directory}/fusebox-agent/bin/fusebox-agent</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Agents as processes in network namespaces: needs root, iproute2 and nftables. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <systemPropertyVariables>
            <fusebox.agent.home>${project.build.directory}/fusebox-agent</fusebox.agent.home>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
