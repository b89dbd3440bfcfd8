package io.groundwork.controller.component.kafka;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.UnitDropIns;
import io.groundwork.controller.component.Verdict;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Passes when the class path of a broker or controller has every class that its properties name.
 * Checked before the process stops, because it would not start again without them.
 *
 * @param classPath the jars, and directories of jars, that the process will have
 * @param classes the property that names each class, by the class
 * @param isCertain false if the unit has drop-ins, which may add to the class path
 */
record ClassesFound(
    String component,
    String host,
    List<String> classPath,
    Map<String, String> classes,
    boolean isCertain)
    implements Gate {
  private static final int MILLIS = 30_000;
  private static final String AGENT = "-javaagent:";
  private static final String BOOT = "-Xbootclasspath/a:";
  private static final String ACTION =
      "Add the jar with the class to kafka.plugins, or correct the property.";

  /** Returns the gate of a component on a host; empty if its properties name no class. */
  static Optional<ClassesFound> of(PlanContext planContext, String component, Host host) {
    KafkaSettings kafka = Controllers.kafka(planContext.inventory(), host);
    boolean isBroker = component.equals(Broker.NAME);
    Map<String, String> classes =
        PropertyClasses.of(isBroker ? kafka.properties() : Controllers.settings(host).properties());
    if (classes.isEmpty()) {
      return Optional.empty();
    }
    List<String> classPath =
        new ArrayList<>(List.of(Plugins.classPath(planContext, kafka).split(":", -1)));
    for (String option : isBroker ? kafka.jvmOptions() : Controllers.settings(host).jvmOptions()) {
      if (option.startsWith(AGENT)) {
        classPath.add(option.substring(AGENT.length()).split("=", 2)[0]);
      } else if (option.startsWith(BOOT)) {
        classPath.addAll(List.of(option.substring(BOOT.length()).split(":", -1)));
      }
    }
    boolean hasDropIns = UnitDropIns.exist(planContext.facts(host), component + ".service");
    return Optional.of(new ClassesFound(component, host.name(), classPath, classes, !hasDropIns));
  }

  @Override
  public String name() {
    return "classes found";
  }

  @Override
  public boolean writes() {
    return false;
  }

  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    Answer answer =
        nodeQueries.ask(
            host, new NodeQuery.Classes(classPath, List.copyOf(classes.keySet()), MILLIS));
    if (!(answer instanceof Answer.Tree found)) {
      // A text says that the class path is not installed, as on a host that --limit leaves out.
      return Verdict.ofText(answer);
    }
    List<String> missing =
        classes.keySet().stream()
            .filter(name -> !found.data().containsKey(name))
            .map(this::missing)
            .toList();
    return missing.isEmpty()
        ? new Verdict.Pass(String.join(", ", classes.keySet()))
        : new Verdict.Never(String.join("; ", missing) + ". " + ACTION);
  }

  private String missing(String name) {
    return classes.get(name)
        + " names the class "
        + name
        + ", which is neither in Kafka nor in a plug-in";
  }

  /**
   * Reports the same before the first change, if the class path is installed already.
   *
   * @param deleted the files that the run will delete on the host
   */
  void report(NodeQueries nodeQueries, Collection<String> deleted, Findings findings) {
    NodeQuery query = new NodeQuery.Classes(classPath, List.copyOf(classes.keySet()), MILLIS);
    // Without an answer, the gate decides.
    if (nodeQueries.ask(host, query) instanceof Answer.Tree found) {
      HostCheck check = new HostCheck(findings, host, "property-class");
      String why = component + ".service does not start without it";
      classes.forEach(
          (name, property) -> {
            List<String> jars = found.data().getOrDefault(name, "").lines().toList();
            String seen =
                jars.isEmpty()
                    ? missing(name)
                    : property
                        + " names the class "
                        + name
                        + ", which is only in "
                        + jars.get(0)
                        + ", and install would delete this file";
            if (deleted.containsAll(jars) && isCertain) {
              check.error(seen, why, ACTION);
            } else if (deleted.containsAll(jars)) {
              check.warning(seen, why + ", unless a drop-in of the unit adds it", ACTION);
            }
          });
    }
  }
}
