<!-- A failed run prints its timeline, which has virtual times. -->
<configuration>
  <root level="OFF"/>
</configuration>
