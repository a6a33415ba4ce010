<configuration>
  <!-- The operator's warnings about a broken member are expected here. -->
  <include resource="logback-plain.xml"/>
  <root level="ERROR">
    <appender-ref ref="console"/>
  </root>
</configuration>
