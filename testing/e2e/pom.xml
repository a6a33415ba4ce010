<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.fusebox</groupId>
    <artifactId>fusebox</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>fusebox-e2e</artifactId>
  <name>Fusebox end to end</name>
  <description>End-to-end tests on the embedded cluster.</description>

  <properties>
    <fusebox.e2e.groups/>
    <fusebox.e2e.excludedGroups>long</fusebox.e2e.excludedGroups>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.fusebox</groupId>
      <artifactId>fusebox-harness</artifactId>
      <version>${project.version}</version>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Starts the embedded cluster, which needs root. Build the images first, with ./fusebox images. -->
    <profile>
      <id>e2e</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>on-the-cluster</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <groups>${fusebox.e2e.groups}</groups>
                  <excludedGroups>${fusebox.e2e.excludedGroups}</excludedGroups>
                  <systemPropertyVariables>
                    <fusebox.root>${maven.multiModuleProjectDirectory}</fusebox.root>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The tests that take minutes or need an idle machine. -->
    <profile>
      <id>e2e-long</id>
      <properties>
        <fusebox.e2e.groups>long</fusebox.e2e.groups>
        <fusebox.e2e.excludedGroups>none</fusebox.e2e.excludedGroups>
      </properties>
    </profile>
  </profiles>
</project>
