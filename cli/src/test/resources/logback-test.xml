<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target> <!-- tests of commands compare stdout -->
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <logger name="sluice.audit" level="INFO" additivity="false"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
