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
  <artifactId>sluice-queues-api</artifactId>
  <name>Sluice queues API</name>
  <description>The HTTP routes of queues</description>

  <properties>
    <sluice.test.fixture>node</sluice.test.fixture>
    <sluice.test.web>web</sluice.test.web>
  </properties>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-http-api</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
