@param io.groundwork.controller.component.zookeeper.ZooCfg cfg
# Written by Groundwork; its next run undoes what is changed here.
dataDir=${cfg.dataDir()}
@if(cfg.clientPort() != null)
clientPort=${cfg.clientPort()}
@endif
@for(var server : cfg.servers())
${server}
@endfor
@for(var line : cfg.properties())
${line}
@endfor
