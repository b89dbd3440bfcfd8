package io.groundwork.controller.component.shared.check;

import io.groundwork.agent.node.ConfigurationLine;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.Map;

/** Finds kernel settings that another file on the host overrides at the next boot. */
public record SysctlOverrideCheck(NodeQueries nodeQueries, String host, Level level) {
  private static final int READ_FILE_MILLIS = 10_000;

  /**
   * @param settings the wanted values by key
   */
  public List<Finding> findings(Map<String, String> settings) {
    Findings findings = new Findings();
    HostCheck check = new HostCheck(findings, host, MachineChecklist.SYSCTL_OVERRIDE);
    QueryResult<HostAnswer.SysctlOverrides> overrides =
        nodeQueries.ask(host, new NodeQuery.SysctlOverrides(settings, READ_FILE_MILLIS));
    if (overrides.isAnswered()) {
      overrides
          .answer()
          .byKey()
          .forEach((key, lines) ->
              check.obstacle(
                  level,
                  key
                      + " must be "
                      + settings.get(key)
                      + ", but "
                      + ConfigurationLine.describe(lines),
                  "that file is read after Groundwork's, so its value applies after the next boot or 'sysctl --system'",
                  ConfigurationLine.commentOut(lines)));
    } else {
      check.warning(
          "the files with kernel settings cannot be read: " + overrides.why(),
          "one of them may override a setting at the next boot",
          "Check /etc/sysctl.conf and /etc/sysctl.d.");
    }
    return findings.all();
  }
}
