package io.groundwork.agent.viewer;

import static io.groundwork.agent.query.ViewerScope.HIDDEN;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.UnitActivity;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ProcessHealth;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.agent.takeover.FormerMember;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes log lines and values out of the answers to {@link ViewerQueries}, but not the verdicts. */
record ViewerAnswers(ViewerScope scope) {
  static final String BROKER_SETTINGS = "/config/brokers";

  Answer shown(NodeQuery<?> query, Answer answer) {
    if (query instanceof KubernetesQuery<?> asked) {
      return ofKubernetes(asked, answer);
    } else if (answer instanceof LogEntries log) {
      return excerpts(log);
    } else if (answer instanceof UnitActivity unit) {
      return new UnitActivity(
          unit.isInstalled(),
          unit.active(),
          unit.sub(),
          unit.pid(),
          unit.downSeconds(),
          unit.bytes(),
          "");
    } else if (answer instanceof ProcessHealth health) {
      return shown(health);
    } else if (answer instanceof Answer.Settings settings) {
      return new Answer.Settings(
          mapped(settings.byNode(), (id, all) -> all.stream().map(this::shown).toList()),
          settings.failures());
    } else if (answer instanceof ClusterAnswer.Settings settings) {
      return new ClusterAnswer.Settings(
          mapped(settings.byName(), (name, value) -> isShown(value) ? value : HIDDEN));
    } else if (answer instanceof ClusterAnswer.Znodes znodes) {
      return new ClusterAnswer.Znodes(mapped(znodes.byPath(), ViewerAnswers::znode));
    } else if (answer instanceof ConnectAnswer.Connectors all) {
      return new ConnectAnswer.Connectors(mapped(all.byName(), (name, state) -> shown(state)));
    } else if (answer instanceof FormerMembers former) {
      return new FormerMembers(former.members().stream().map(ViewerAnswers::shown).toList());
    }
    return answer;
  }

  /** An error of kubectl can quote a whole object, and a pod's status the end of its log. */
  private static Answer ofKubernetes(KubernetesQuery<?> query, Answer answer) {
    if (answer instanceof Answer.Failure failure) {
      String reason =
          failure.reason().equals(Kubectl.REFUSED_CONNECTION)
              ? failure.reason()
              : "kubectl has failed " + HIDDEN;
      return new Answer.Failure(reason, failure.permanent(), failure.error());
    }
    String text = ((Answer.Text) answer).text();
    if (query instanceof KubernetesQuery.Objects list) {
      return rows(text, list.columns());
    } else if (query instanceof KubernetesQuery.ObjectsOfFiles list) {
      return rows(text, list.columns());
    } else if (query instanceof KubernetesQuery.ObjectsOfRelease list) {
      return rows(text, list.columns());
    }
    return new Answer.Text(hidden(text));
  }

  private static Answer rows(String table, List<String> columns) {
    StringBuilder shown = new StringBuilder();
    for (ObjectRow row : ObjectRow.parse(table, columns)) {
      boolean isWorkload =
          columns.contains(ObjectRow.KIND)
              && row.text(ObjectRow.KIND).matches("Deployment|StatefulSet|DaemonSet|Job");
      shown.append(ObjectRow.BEGIN);
      for (String column : columns) {
        // The label has a digest of a chart's values, with which their passwords could be guessed.
        boolean isHidden =
            column.equals(ObjectRow.STATUS) ? !isWorkload : column.endsWith(".labels.groundwork");
        shown.append('\t').append(isHidden ? "" : row.text(column));
      }
      shown.append('\n');
    }
    return new Answer.Text(shown.toString());
  }

  private static ProcessHealth shown(ProcessHealth health) {
    ProcessHealth.Crash crash = health.crash();
    return new ProcessHealth(
        health.files(),
        health.maps(),
        crash == null ? null : new ProcessHealth.Crash(crash.epochSecond(), crash.count(), HIDDEN),
        health.startsAtBoot(),
        health.changed(),
        health.isJavaUpdated(),
        health.lostLog());
  }

  /** A value without a text counts as one that Kafka hides. */
  private Answer.Setting shown(Answer.Setting setting) {
    return setting.value() == null || isShown(setting.value())
        ? setting
        : new Answer.Setting(setting.name(), null, setting.source());
  }

  private static ConnectorState shown(ConnectorState state) {
    Map<String, String> settings = new TreeMap<>(state.settings());
    settings
        .keySet()
        .retainAll(List.of(ConnectorState.NAME, ConnectorState.CLASS, ConnectorState.RETIRED));
    return new ConnectorState(
        state.type(),
        settings,
        shown(state.connector()),
        state.tasks().stream().map(ViewerAnswers::shown).toList());
  }

  private static ConnectorState.Instance shown(ConnectorState.Instance task) {
    return new ConnectorState.Instance(
        task.state(), task.worker(), task.cause() == null ? null : HIDDEN);
  }

  private static FormerMember shown(FormerMember member) {
    return new FormerMember(
        member.target(), member.stage(), member.version(), Map.of(), member.data(), null);
  }

  private LogEntries excerpts(LogEntries log) {
    Pattern kept =
        Pattern.compile(
            Stream.concat(
                    scope.all(Part.EXCERPT).stream(),
                    scope.all(Part.PHRASE).stream().map(Pattern::quote))
                .collect(Collectors.joining("|")));
    return new LogEntries(
        log.all().stream()
            .map(each ->
                new LogEntries.Entry(
                    each.ageSeconds(),
                    matches(kept, each.message(), " ") + " " + HIDDEN,
                    hidden(each.exception())))
            .toList());
  }

  private static String znode(String path, String data) {
    return path.contains(BROKER_SETTINGS)
        ? matches(Pattern.compile("\"min\\.insync\\.replicas\" *: *\"[0-9]+\""), data, ",")
            .replaceFirst("^.+$", "{\"config\":{$0}}")
        : data;
  }

  /** Without numbers, a viewer could not tell that a stored retention is the inventory's. */
  private boolean isShown(String value) {
    return scope.has(Part.VALUE, value) || value.matches("-?[0-9]+(\\.[0-9]+)?|true|false");
  }

  static String matches(Pattern pattern, String text, String between) {
    return pattern
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.joining(between));
  }

  private static String hidden(String text) {
    return text.isEmpty() ? "" : HIDDEN;
  }

  private static <K, V> Map<K, V> mapped(Map<K, V> map, BiFunction<K, V, V> change) {
    Map<K, V> changed = new TreeMap<>(map);
    changed.replaceAll(change);
    return changed;
  }
}
