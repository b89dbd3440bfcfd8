package io.groundwork.controller.component.shared.check;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Passes when the class path of a service has every class that its properties name. Checked before
 * the process stops, because it would not start again without them.
 *
 * @param classPath the jars, and directories of jars, that the process will have
 * @param classes the property that names each class, by the class
 * @param isCertain false if the unit has drop-ins, which may add to the class path
 * @param action what to do about a missing class
 */
public record ClassesFound(
    String component,
    String host,
    List<String> classPath,
    Map<String, String> classes,
    boolean isCertain,
    String action)
    implements Gate {
  private static final int SEARCH_MILLIS = 30_000;
  private static final Pattern OWN = Pattern.compile("(org\\.apache\\.)?(kafka|zookeeper)\\.");
  private static final String AGENT = "-javaagent:";
  private static final String BOOT = "-Xbootclasspath/a:";

  /**
   * Returns the class path of a service with what its JVM options add.
   *
   * @param own its class path, separated by colons
   */
  public static List<String> classPath(String own, List<String> jvmOptions) {
    List<String> classPath = new ArrayList<>(List.of(own.split(":", -1)));
    for (String option : jvmOptions) {
      if (option.startsWith(AGENT)) {
        classPath.add(option.substring(AGENT.length()).split("=", 2)[0]);
      } else if (option.startsWith(BOOT)) {
        classPath.addAll(List.of(option.substring(BOOT.length()).split(":", -1)));
      }
    }
    return classPath;
  }

  @Override
  public String name() {
    return "classes found";
  }

  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return Verdict.of(search(nodeQueries), this::evaluate);
  }

  private QueryResult<HostAnswer.Classes> search(NodeQueries nodeQueries) {
    return nodeQueries.ask(
        host, new NodeQuery.Classes(classPath, List.copyOf(classes.keySet()), SEARCH_MILLIS));
  }

  private Verdict evaluate(HostAnswer.Classes found) {
    if (found.unchecked() != null) {
      // The class path is not installed, as on a host that --limit leaves out.
      return new Verdict.Pass(found.unchecked());
    }
    List<String> missing =
        classes.keySet().stream()
            .filter(name -> !found.jarsByClass().containsKey(name))
            .map(this::missing)
            .toList();
    return missing.isEmpty()
        ? new Verdict.Pass(String.join(", ", classes.keySet()))
        : new Verdict.Never(String.join("; ", missing) + ". " + action);
  }

  private String missing(String name) {
    return classes.get(name) + " names the class " + name + ", which is not on the class path";
  }

  /**
   * Reports the same before the first change, if the class path is installed already.
   *
   * @param deleted the files that the run will delete on the host
   */
  public void report(NodeQueries nodeQueries, Collection<String> deleted, Findings findings) {
    HostAnswer.Classes found = search(nodeQueries).optional().orElse(null);
    // Without an answer, the gate decides.
    if (found != null && found.unchecked() == null) {
      HostCheck check = new HostCheck(findings, host, ProgramChecklist.PROPERTY_CLASS);
      String why = component + ".service does not start without it";
      classes.forEach((name, property) -> {
        List<String> jars = found.jarsByClass().getOrDefault(name, List.of());
        // Unpacking again restores what is missing or changed of the product itself.
        if (!deleted.isEmpty() && (jars.isEmpty() || OWN.matcher(name).lookingAt())) {
          return;
        }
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
          check.error(seen, why, action);
        } else if (deleted.containsAll(jars)) {
          check.warning(seen, why + ", unless a drop-in of the unit adds it", action);
        }
      });
    }
  }
}
