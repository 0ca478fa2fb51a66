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
  <artifactId>sluice-console</artifactId>
  <name>Sluice console</name>
  <description>The pages of the console, and the routes that serve them</description>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-http-api</artifactId></dependency>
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
                  <message>The console knows only the HTTP API (docs/internals/architecture.md, section 2)</message>
                  <excludes>
                    <exclude>io.sluice:sluice-kafka-api</exclude>
                    <exclude>io.sluice:sluice-server</exclude>
                    <exclude>org.apache.kafka:*:*:*:compile</exclude>
                    <exclude>io.netty:*</exclude>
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
