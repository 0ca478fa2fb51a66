<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.sluice.clients</groupId>
  <artifactId>debezium</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <!-- Debezium's plugin for Kafka Connect. Not a module: never on Sluice's class path. -->
  <properties><debezium.version>3.7.1.Final</debezium.version></properties>
  <dependencies>
    <dependency><groupId>io.debezium</groupId><artifactId>debezium-connector-postgres</artifactId><version>${debezium.version}</version></dependency>
  </dependencies>
</project>
