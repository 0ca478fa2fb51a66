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
  <artifactId>sluice-security</artifactId>
  <name>Sluice security</name>
  <description>Users, logins, ACLs, quotas, certificates and the audit log, for all protocols</description>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-settings</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-actors</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId></dependency>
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
                  <message>Security knows no cluster and no protocol (docs/internals/architecture.md, section 2)</message>
                  <excludes>
                    <exclude>org.apache.kafka:*:*:*:compile</exclude>
                    <exclude>com.typesafe.akka:akka-cluster*</exclude>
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
