package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.PreflightRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes when kubeadm init or join would start on this machine. Also passes for a node that has
 * joined a cluster, because the checks are for new nodes.
 */
public record KubeadmPreflightGate(KubeNode kubeNode) implements Gate {
  private static final int PREFLIGHT_MILLIS = 60_000;

  /** Checks that may pass a moment later, because the runtime has just been started. */
  private static final Set<String> PASSING = Set.of("CRI", "Service-Kubelet");

  @Override
  public String name() {
    return "kubeadm preflight";
  }

  @Override
  public String component() {
    return KubeNode.NAME;
  }

  @Override
  public String host() {
    return kubeNode.name();
  }

  @Override
  public Suspect suspect() {
    String unit = kubeNode.usesDocker() ? "docker.service" : "containerd.service";
    return new Suspect(kubeNode.name(), unit, PreflightRules.KUBELET_PORT, "/etc/containerd");
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    if (kubeNode.isMember()) {
      return new Verdict.Pass("already a cluster member: " + KubeNode.MEMBER + " exists");
    }
    if (kubeNode.isInterrupted()) {
      return new Verdict.Pass("kubeadm was interrupted; what it left is removed next");
    }
    return Verdict.of(
        nodeQueries.ask(
            kubeNode.name(),
            new NodeQuery.KubeadmPreflight(
                !kubeNode.settings().controlPlane(),
                PreflightConfig.of(kubeNode).text(),
                KernelRequirements.ignored(kubeNode.host()),
                PreflightRules.of(kubeNode),
                PREFLIGHT_MILLIS)),
        text -> evaluate(PreflightReport.parse(text.text())));
  }

  private static Verdict evaluate(PreflightReport report) {
    if (report.errors().isEmpty()) {
      String warned =
          report.warnings().isEmpty() ? "" : ", warnings: " + report.format(report.warnings());
      return new Verdict.Pass("no error reported by " + report.source() + warned);
    }
    String why = report.source() + ": " + report.format(report.errors());
    List<String> names = report.errors().stream().map(PreflightReport.Line::check).toList();
    return PASSING.containsAll(names) ? new Verdict.NotYet(why) : new Verdict.Never(why);
  }

  /**
   * The result of a preflight.
   *
   * @param source how it was made: {@code kubeadm init phase preflight}
   */
  private record PreflightReport(String source, List<Line> errors, List<Line> warnings) {
    private static final Pattern LINE = Pattern.compile("\\[(ERROR|WARNING) ([^\\]]+)]: ?(.*)");
    private static final int LONGEST = 300;

    /** A failed check. */
    record Line(String check, String message) {}

    static PreflightReport parse(String text) {
      List<Line> errors = new ArrayList<>();
      List<Line> warnings = new ArrayList<>();
      List<String> lines = text.lines().toList();
      for (String each : lines) {
        Matcher found = LINE.matcher(each.strip());
        if (found.matches()) {
          Line line = new Line(found.group(2), shortened(found.group(3)));
          (found.group(1).equals("ERROR") ? errors : warnings).add(line);
        }
      }
      return new PreflightReport(lines.isEmpty() ? "" : lines.get(0), errors, warnings);
    }

    /** Joins the checks with their messages. */
    String format(List<Line> lines) {
      return String.join("; ", lines.stream().map(l -> l.check() + ": " + l.message()).toList());
    }

    private static String shortened(String text) {
      return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
    }
  }
}
