<configuration>
  <!-- FUSEBOX_LOG_FORMAT=json: one JSON object in each line; plain or nothing: lines for people. -->
  <include resource="logback-${FUSEBOX_LOG_FORMAT:-plain}.xml"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
  <logger name="dev.fusebox" level="INFO"/>
  <!-- A reconcile that failed is logged by the reconciler, in one line; the SDK would add a stack trace for each retry. -->
  <logger name="io.javaoperatorsdk.operator.processing.event.EventProcessor" level="ERROR"/>
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <!-- An error that stops a watch is logged once, in one line, by its event source. -->
  <logger name="io.fabric8.kubernetes.client.informers.impl.cache.Reflector" level="ERROR"/>
  <!-- Warns each time that a status field with an unknown value is written back, which is intended. -->
  <logger name="io.fabric8.kubernetes.model.jackson.BeanPropertyWriterDelegate" level="ERROR"/>
</configuration>
