<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.sluice.bench</groupId>
  <artifactId>bench-clients</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <!-- Measuring tools only (ProducerPerformance, ConsumerPerformance, EndToEndLatency, TopicCommand).
       4.3.1 is the newest kafka-tools release; it is used against every broker measured. -->
  <properties>
    <kafka.version>4.3.1</kafka.version>
    <log4j.version>2.25.1</log4j.version>
  </properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j-impl</artifactId><version>${log4j.version}</version></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></dependency>
    <!-- peers.sh runs it with the libraries of the distribution -->
    <dependency>
      <groupId>com.rabbitmq</groupId><artifactId>amqp-client</artifactId><version>5.39.0</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
