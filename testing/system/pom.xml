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
  <artifactId>sluice-system-tests</artifactId>
  <name>Sluice system tests</name>
  <description>Whole processes: real clients, faults</description>

  <!-- No dependency on the other modules: these tests start the distribution that deploy/ has built, as a user would. -->
  <properties>
    <!-- nobody depends on this module -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- One JVM: soak tests have time limits, and without root the README's tests share its ports. .ci/run takes two. -->
    <sluice.system.forks>1</sluice.system.forks>
    <sluice.test.forks>${sluice.system.forks}</sluice.test.forks>
    <sluice.test.fixture>oracle</sluice.test.fixture>
    <sluice.bootstrap/>
    <sluice.distribution>${maven.multiModuleProjectDirectory}/deploy/target</sluice.distribution>
    <sluice.clients>${project.build.directory}/clients</sluice.clients>
    <sluice.test.excluded>clients,slow,browser,connect,soak</sluice.test.excluded>
    <sluice.faults>2</sluice.faults>
    <sluice.images>${project.build.directory}/images</sluice.images>
  </properties>

  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mongodb</groupId><artifactId>mongodb-driver-sync</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <sluice.bootstrap>${sluice.bootstrap}</sluice.bootstrap>
            <sluice.distribution>${sluice.distribution}</sluice.distribution>
            <sluice.clients>${sluice.clients}</sluice.clients>
            <sluice.faults>${sluice.faults}</sluice.faults>
            <sluice.images>${sluice.images}</sluice.images>
            <sluice.client.programs>${project.basedir}/clients</sluice.client.programs>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- If the distribution is not built again, these tests run beside those of the other modules. -->
      <id>after-the-distribution</id>
      <activation><property><name>!assembly.skipAssembly</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <!-- Never runs. Its dependency makes a parallel build wait for the distribution; a dependency of the module would break "-pl testing/system". -->
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
            <dependencies>
              <dependency><groupId>io.sluice</groupId><artifactId>sluice-deploy</artifactId><version>${project.version}</version></dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The matrix of real clients, and nothing else; install-clients.sh gets what it needs. -->
      <id>clients</id>
      <properties>
        <sluice.test.excluded>soak</sluice.test.excluded>
        <sluice.test.included>clients</sluice.test.included>
      </properties>
      <build>
        <plugins>
          <plugin><artifactId>maven-surefire-plugin</artifactId><configuration><skip>true</skip></configuration></plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Connectors and mirrors, and nothing else; install-clients.sh gets what it needs. -->
      <id>connect</id>
      <properties>
        <sluice.test.excluded>soak</sluice.test.excluded>
        <sluice.test.included>connect</sluice.test.included>
      </properties>
      <build>
        <plugins>
          <plugin><artifactId>maven-surefire-plugin</artifactId><configuration><skip>true</skip></configuration></plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The console in a real browser, and nothing else; install-browser.sh gets what it needs. -Dsluice.images=DIR says where the screenshots go. -->
      <id>browser</id>
      <properties>
        <sluice.test.excluded>soak</sluice.test.excluded>
        <sluice.test.included>browser</sluice.test.included>
      </properties>
      <build>
        <plugins>
          <plugin><artifactId>maven-surefire-plugin</artifactId><configuration><skip>true</skip></configuration></plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- as in the root; a module's own properties win over those of the root's profiles -->
      <id>slow</id>
      <properties>
        <sluice.test.excluded>soak</sluice.test.excluded>
        <sluice.test.included>slow</sluice.test.included>
      </properties>
    </profile>
    <profile>
      <!-- Only the tests that are too long for CI. -->
      <id>soak</id>
      <properties>
        <sluice.test.excluded/>
        <sluice.test.included>soak</sluice.test.included>
      </properties>
    </profile>
    <profile>
      <!-- Random faults by the hundred, and nothing else: for the night. -->
      <id>faults</id>
      <properties>
        <sluice.test.excluded/>
        <sluice.test.included>faults</sluice.test.included>
        <sluice.faults>100</sluice.faults>
      </properties>
    </profile>
  </profiles>
</project>
