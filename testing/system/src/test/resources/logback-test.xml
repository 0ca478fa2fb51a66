<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <logger name="org.apache.kafka" level="ERROR"/>
  <!-- StreamsStatusesIT reads the statuses from this logger, which prints nothing. -->
  <logger name="org.apache.kafka.clients.consumer.internals.StreamsGroupHeartbeatRequestManager" level="WARN" additivity="false"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
