@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.metrics.MonitoringFiles files
# Written by Groundwork: a complete configuration to start with. In your own, copy these two entries.
global: {scrape_interval: 15s, evaluation_interval: 15s}
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: ${YamlText.quotedIfNeeded(files.cluster())}
    file_sd_configs: [{files: [targets.yaml]}]
