@param io.groundwork.controller.component.kafka.process.KraftProperties server
# Written by Groundwork; its next run undoes what is changed here.
process.roles=${server.role()}
node.id=${server.id()}
@for(var line : server.lines())
${line}
@endfor
