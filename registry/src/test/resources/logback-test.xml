<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <!-- Tests tear and damage logs by the thousand: what is said of them is asserted, not printed. -->
  <logger name="io.sluice.log" level="ERROR"/>
  <root level="WARN"><appender-ref ref="out"/></root>
</configuration>
