<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.sluice</groupId>
    <artifactId>sluice</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>sluice-node</artifactId>
  <name>Sluice node</name>
  <description>A running node: its assembly, its services, its producer, tiering and retention</description>

  <properties>
    <sluice.test.cluster>cluster</sluice.test.cluster>
    <sluice.test.stores>store</sluice.test.stores>
  </properties>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-cluster</artifactId></dependency>
    <!-- Only io.sluice.node.net uses Netty. A protocol that uses this package names Netty itself. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId><optional>true</optional></dependency>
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
                  <message>A node knows no protocol and no Kafka code (docs/internals/architecture.md, section 2)</message>
                  <excludes>
                    <exclude>org.apache.kafka:*:*:*:compile</exclude>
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
