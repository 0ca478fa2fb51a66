<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.sluice</groupId>
    <artifactId>sluice</artifactId>
    <version>0.1.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>sluice-registry</artifactId>
  <name>Sluice registry</name>
  <description>The schema registry of a node: storage, the REST API, validation and decoding of records</description>

  <properties>
    <sluice.test.fixture>node</sluice.test.fixture>
    <sluice.test.listeners>kafka</sluice.test.listeners>
  </properties>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-http-api</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-schemas</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-kafka-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-queues-api</artifactId><scope>test</scope></dependency>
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
                  <message>The registry uses the node, not Kafka's protocol</message>
                  <excludes>
                    <exclude>org.apache.kafka:*:*:*:compile</exclude>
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
