# Written by Groundwork; its next run undoes what is changed here.
Configuration:
  Appenders:
    Console:
      name: console
      ThresholdFilter: {level: INFO}
      PatternLayout:
        pattern: "%p %m (%c{1})%n"
    RollingFile:
      name: file
      fileName: /var/log/kafka/server.log
      filePattern: /var/log/kafka/server.log.%i
      PatternLayout:
        pattern: "%d{yyyy-MM-dd HH:mm:ss,SSS} %p %m (%c)%n"
      SizeBasedTriggeringPolicy:
        size: 20MB
      DefaultRolloverStrategy:
        max: 3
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
      - name: kafka.log
        level: WARN
