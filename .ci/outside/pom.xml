<?xml version="1.0" encoding="UTF-8"?>
<!-- A project of somebody who uses Sluice from Maven: it has no parent and knows nothing of this build. .ci/outside/run says what for. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>orders</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <sluice.version>0.1.0</sluice.version>
  </properties>

  <!-- what Maven has fetched on this machine already; the rest comes from Maven Central -->
  <repositories>
    <repository>
      <id>fetched</id><url>file://${user.home}/.m2/repository</url>
      <releases><checksumPolicy>ignore</checksumPolicy></releases>
    </repository>
  </repositories>
  <pluginRepositories>
    <pluginRepository>
      <id>fetched</id><url>file://${user.home}/.m2/repository</url>
      <releases><checksumPolicy>ignore</checksumPolicy></releases>
    </pluginRepository>
  </pluginRepositories>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-client</artifactId><version>${sluice.version}</version></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-deploy</artifactId><version>${sluice.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-s3</artifactId><version>${sluice.version}</version><scope>test</scope></dependency>
    <!-- Sluice's own tests use JUnit 6, so this project shows that the broker for tests also works with JUnit 5. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.14.5</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
