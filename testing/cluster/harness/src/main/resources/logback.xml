<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Outages that a test makes are no news; what the client cannot bear comes as an exception. -->
  <logger name="io.fabric8" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="ERR"/>
  </root>
</configuration>
