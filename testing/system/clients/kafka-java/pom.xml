<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.sluice.clients</groupId>
  <artifactId>kafka-java</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <!-- Class path of KafkaJavaClient; the version under test comes with -Dkafka.version. Not a module: never on Sluice's class path. -->
  <properties><kafka.version>4.3.1</kafka.version></properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.22.4</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
