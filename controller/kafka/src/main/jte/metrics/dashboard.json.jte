@import tools.jackson.core.io.JsonStringEncoder
@param io.groundwork.controller.component.metrics.MonitoringFiles files
!{var json = JsonStringEncoder.getInstance();}
{
  "title": "${files.cluster()}",
  "description": "Written by Groundwork from the inventory",
  "uid": "groundwork-${files.cluster().length() > 29 ? files.cluster().substring(0, 29) : files.cluster()}",
  "schemaVersion": 39,
  "refresh": "30s",
  "time": {"from": "now-3h", "to": "now"},
  "templating": {"list": [{"name": "source", "type": "datasource", "query": "prometheus"}]},
  "panels": [
@for(var entry : gg.jte.support.ForSupport.of(files.panels()))
    {
      "id": ${entry.getIndex() + 1},
      "type": "timeseries",
      "title": "${new String(json.quoteAsCharArray(entry.get().title()))}",
      "datasource": {"type": "prometheus", "uid": "${"$"}{source}"},
      "gridPos": {"x": ${entry.getIndex() % 2 * 12}, "y": ${entry.getIndex() / 2 * 8}, "w": 12, "h": 8},
      "fieldConfig": {"defaults": {"unit": "${entry.get().unit()}", "min": 0}, "overrides": []},
      "targets": [{"refId": "A", "expr": "${new String(json.quoteAsCharArray(entry.get().query().replace("$c", files.selection())))}", "legendFormat": "${entry.get().legend()}"}]
    }${entry.isLast() ? "" : ","}
@endfor
  ]
}
