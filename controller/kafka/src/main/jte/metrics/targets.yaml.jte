@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.metrics.MonitoringFiles files
# Written by Groundwork from the inventory of ${files.cluster()}, for Prometheus' file_sd_configs.
@for(var target : files.targets())
- targets: [${YamlText.quoted(target.address())}]
  labels: {job: ${target.job()}, cluster: ${YamlText.quoted(files.cluster())}, host: ${YamlText.quoted(target.host())}}
@endfor
