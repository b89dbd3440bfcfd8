package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.shared.check.ClassesFound;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Passes when a manager of tiered storage that has a class path of its own has its class there, or
 * on the broker's. Like Kafka, it passes over the entries that do not exist.
 *
 * @param property its name without {@code .class.name}
 * @param brokers the class path of the broker
 */
record RemoteClassFound(
    String host, String property, String className, String classPath, List<String> brokers)
    implements Gate {
  private static final int SEARCH_MILLIS = 30_000;

  static List<Gate> of(PlanContext planContext, String component, Host host) {
    Map<String, String> properties = Controllers.kafka(planContext.inventory(), host).properties();
    if (!component.equals(Broker.NAME)
        || !Boolean.parseBoolean(properties.get("remote.log.storage.system.enable"))
        || UnitDropIns.exist(planContext.facts(host), component + ".service")) {
      return List.of();
    }
    List<String> brokers =
        ClassesFound.classPath(
            Plugins.classPath(planContext, host), Broker.settings(host).jvmOptions());
    List<Gate> gates = new ArrayList<>();
    for (String property : List.of("remote.log.storage.manager", "remote.log.metadata.manager")) {
      String name = properties.get(property + ".class.name");
      String path = properties.get(property + ".class.path");
      // Only the broker can resolve the reference of a config provider.
      if (name != null && path != null && !(name + path).contains("${")) {
        gates.add(new RemoteClassFound(host.name(), property, name.strip(), path, brokers));
      }
    }
    return gates;
  }

  @Override
  public String name() {
    return property + " found";
  }

  @Override
  public String component() {
    return Broker.NAME;
  }

  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }

  @Override
  public Verdict check(NodeQueries queries) {
    for (String entry : classPath.split(":", -1)) {
      QueryResult<HostAnswer.Classes> found = search(queries, List.of(entry.strip()));
      if (!found.isAnswered() || !found.answer().jarsByClass().isEmpty()) {
        return Verdict.of(found, any -> new Verdict.Pass(className + " in " + entry));
      }
    }
    return Verdict.of(
        search(queries, brokers),
        found ->
            found.unchecked() != null || !found.jarsByClass().isEmpty()
                ? new Verdict.Pass(Objects.requireNonNullElse(found.unchecked(), className))
                : new Verdict.Never(
                    "%1$s.class.name names the class %2$s, which is not in %3$s. Unpack the plug-in there with a playbook's archive, or correct %1$s.class.path: a directory of jars needs /* at its end."
                        .formatted(property, className, classPath)));
  }

  private QueryResult<HostAnswer.Classes> search(NodeQueries queries, List<String> entries) {
    return queries.ask(host, new NodeQuery.Classes(entries, List.of(className), SEARCH_MILLIS));
  }
}
