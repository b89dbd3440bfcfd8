@param io.groundwork.controller.component.shared.service.LogFile log
# Written by Groundwork; its next run undoes what is changed here.
Configuration:
  Appenders:
    Console:
      name: console
      PatternLayout:
        pattern: "%p %m (%c{1})%n"
    RollingFile:
      name: file
      fileName: ${log.path()}
      filePattern: ${log.path()}.%i
      PatternLayout:
        pattern: "%d{yyyy-MM-dd HH:mm:ss,SSS} %p %m (%c)%n"
      SizeBasedTriggeringPolicy:
        size: ${log.megabytes()}MB
      DefaultRolloverStrategy:
        max: ${log.kept()}
        fileIndex: min
  Loggers:
    Root:
      level: INFO
      AppenderRef:
        - ref: console
        - ref: file
    # A line for every request that a client sends is too much.
    Logger:
      - name: kafka.request.logger
        level: WARN
      - name: kafka.network.RequestChannel$
        level: WARN
