@param io.groundwork.controller.component.kafka.broker.ServerProperties server
# Written by Groundwork; its next run undoes what is changed here.
broker.id=${server.id()}
listeners=${server.listener()}
@if(server.advertised() != null)
advertised.listeners=${server.advertised()}
@endif
log.dirs=${server.logDirs()}
zookeeper.connect=${server.zookeeper()}
@for(var line : server.properties())
${line}
@endfor
