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
  <artifactId>sluice-server</artifactId>
  <name>Sluice server</name>
  <description>The broker as a whole, its logging, and the broker for tests</description>

  <properties>
    <sluice.test.fixture>node</sluice.test.fixture>
    <sluice.test.web>web</sluice.test.web>
    <sluice.test.stores>store</sluice.test.stores>
    <sluice.test.brokers>broker</sluice.test.brokers>
  </properties>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-kafka-api</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-http-api</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-console</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-queues-api</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-scrub</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-backup</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-connect</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-registry</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-mqtt</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-sql-api</artifactId></dependency>
    <!-- deploy/pom.xml says why these two are optional -->
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-s3</artifactId><optional>true</optional></dependency>
    <!-- io.sluice.deploy.testing: whoever uses the extension has JUnit -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.hivemq</groupId><artifactId>hivemq-mqtt-client</artifactId><scope>test</scope></dependency>
    <!-- the specification's own tests of producing inside the JVM -->
    <dependency><groupId>org.reactivestreams</groupId><artifactId>reactive-streams-tck</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.reactivestreams</groupId><artifactId>reactive-streams-tck-flow</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId>
        <configuration><sourceFileIncludes><include>io/sluice/deploy/testing/*.java</include></sourceFileIncludes></configuration>
      </plugin>
      <plugin>
        <!-- TestNG is there for the specification's tests, which run inside JUnit: the choice is not left to what is on the class path -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <dependencies>
          <dependency><groupId>org.apache.maven.surefire</groupId><artifactId>surefire-junit-platform</artifactId><version>${surefire.version}</version></dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <dependencies>
          <dependency><groupId>org.apache.maven.surefire</groupId><artifactId>surefire-junit-platform</artifactId><version>${surefire.version}</version></dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>
</project>
