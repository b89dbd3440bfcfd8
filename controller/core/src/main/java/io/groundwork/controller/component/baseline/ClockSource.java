package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks chrony whether the clock of a host has a source. Clocks without one agree at first, and
 * drift apart later.
 */
record ClockSource(Host host, NodeQueries nodeQueries) {
  private static final List<String> SOURCES = List.of("chronyc", "-n", "sources");
  private static final List<String> TRACKING = List.of("chronyc", "-n", "tracking");
  private static final List<String> WAIT =
      List.of("chronyc", "-n", "waitsync", "10", "0", "0", "1");
  private static final List<String> KERNEL = List.of("timedatectl", "status");
  static final List<List<String>> COMMANDS = List.of(SOURCES, TRACKING, WAIT, KERNEL);

  private static final int CHRONYC_MILLIS = 20_000;
  private static final int TIMEDATECTL_MILLIS = 1000;

  /** A line of 'chronyc sources'. Reach has a bit for each of the last eight answers. */
  private static final Pattern SOURCE =
      Pattern.compile(
          "(?m)^[\\^=#](?<state>[-*+?x~]) +(?<name>\\S+) +\\d+ +-?\\d+ +(?<reach>\\d+) ");

  /**
   * The reference id with the directive 'local', as chrony prints it from version 3 on, and before.
   */
  private static final Pattern OWN_CLOCK = Pattern.compile(": (7F7F0101|127\\.127\\.1\\.1) ");

  /** Returns the error; none if the clock has a source, or if Groundwork does not keep it. */
  List<Finding> errors() {
    if (!Baseline.runsChrony(host) || look().isEmpty()) {
      return List.of();
    }
    // chrony may need ten seconds from its start, and a busy host may have missed one question.
    var _ = chronyc(WAIT);
    return look();
  }

  private List<Finding> look() {
    QueryResult<Answer.Text> sources = chronyc(SOURCES);
    if (!sources.isAnswered()) {
      return List.of(
          Finding.error(
              host.name(),
              BaselineChecklist.TIME_SOURCE,
              "chrony does not answer",
              sources.why().strip(),
              "Run 'groundwork install', which starts it."));
    }
    List<String> unused = new ArrayList<>();
    for (Matcher source = SOURCE.matcher(sources.answer().text()); source.find(); ) {
      boolean answers = !source.group("reach").equals("0");
      if (answers && source.group("state").equals("*")) {
        return List.of();
      }
      unused.add(source.group("name") + (answers ? " is not usable" : " gives no time"));
    }
    if (chronyc(TRACKING).matches(tracking -> OWN_CLOCK.matcher(tracking.text()).find())) {
      return List.of();
    }
    return List.of(
        Finding.error(
            host.name(),
            BaselineChecklist.TIME_SOURCE,
            "the clock has no source",
            unused.isEmpty() ? "chrony knows the address of no server" : Format.shortList(unused),
            "Set baseline.time_servers to servers that answer at UDP port 123, and run install. Without any, name one of the hosts there: it then serves the others."));
  }

  /** Warns of a clock that Groundwork does not keep, if the kernel calls it unsynchronized. */
  List<Finding> unsynchronized(Facts facts) {
    if (Baseline.settings(host).time() != BaselineSettings.Time.LEAVE
        || !facts.traits().container().isEmpty()) {
      return List.of();
    }
    var query = new NodeQuery.Output(KERNEL, TIMEDATECTL_MILLIS);
    // The line begins with 'NTP' in systemd 219, and later with 'System clock'.
    return nodeQueries
            .ask(host.name(), query)
            .matches(status -> status.text().contains(" synchronized: no"))
        ? List.of(
            Finding.warning(
                host.name(),
                BaselineChecklist.TIME_SOURCE,
                "the clock is not synchronized",
                "it drifts away from the other clocks",
                "Give the host's time service a server that answers, or set baseline.time: chrony with time_servers, and run install."))
        : List.of();
  }

  /** Returns the error as a warning. */
  List<Finding> warnings() {
    return errors().stream().map(error -> error.withLevel(Level.WARNING)).toList();
  }

  private QueryResult<Answer.Text> chronyc(List<String> command) {
    return nodeQueries.ask(host.name(), new NodeQuery.Output(command, CHRONYC_MILLIS));
  }
}
