<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.sluice</groupId>
    <artifactId>sluice</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>sluice-engine</artifactId>
  <name>Sluice engine</name>
  <description>Child JVMs of a node: their supervisor, and the HTTP proxy in front of them</description>

  <properties>
    <sluice.test.fixture>node</sluice.test.fixture>
  </properties>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-http-api</artifactId></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-testkit-typed_2.13</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>edges</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>An engine runs in a JVM of its own, so the node has none of its libraries</message>
                  <excludes>
                    <exclude>org.apache.kafka:*:*:*:compile</exclude>
                    <exclude>io.sluice:sluice-kafka-api</exclude>
                    <exclude>io.sluice:sluice-server</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
