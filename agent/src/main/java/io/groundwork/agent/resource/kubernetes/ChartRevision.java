package io.groundwork.agent.resource.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.CREATED;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import java.util.Comparator;
import java.util.List;

/**
 * One revision of a release, as the labels of helm's Secret describe it.
 *
 * @param created when helm began it, as Kubernetes writes times
 * @param mark the label {@code groundwork}, see {@link #label}; empty if there is none
 */
public record ChartRevision(
    String name, String namespace, int number, RevisionStatus status, String created, String mark) {
  private static final String LABEL = "groundwork";
  private static final String FORMAT = "1";
  private static final String RELEASE = ".metadata.labels.name";
  private static final String NUMBER = ".metadata.labels.version";
  private static final String STATUS = ".metadata.labels.status";
  private static final String MARK = ".metadata.labels." + LABEL;
  private static final List<String> COLUMNS =
      List.of(RELEASE, NAMESPACE, NUMBER, STATUS, CREATED, MARK);

  /** Lists the revisions of the releases with this name, in all namespaces. */
  public static KubernetesQuery.Objects query(String name) {
    return new KubernetesQuery.Objects("secrets", "", "owner=helm,name=" + name, COLUMNS, 30_000);
  }

  /** Reads the answer to {@link #query}, and returns the last revision first. */
  public static List<ChartRevision> parse(String table) {
    return ObjectRow.parse(table, COLUMNS).stream()
        .filter(row -> row.number(NUMBER) > 0)
        .map(row ->
            new ChartRevision(
                row.text(RELEASE),
                row.namespace(),
                row.number(NUMBER),
                RevisionStatus.of(row.text(STATUS)),
                row.text(CREATED),
                row.text(MARK)))
        .sorted(Comparator.comparingInt(ChartRevision::number).reversed())
        .toList();
  }

  /**
   * Returns the label of a revision that Groundwork makes, with the digests of its chart and
   * values. It has the number, because helm copies labels to the revisions that people make.
   */
  public static String label(int number, String chart, String values) {
    return "%s=%s.%d.%.16s.%.16s".formatted(LABEL, FORMAT, number, chart, values);
  }

  public boolean isGroundworks() {
    return mark.startsWith(FORMAT + "." + number + ".");
  }

  public boolean hasChart(String digest) {
    return isGroundworks() && mark.contains(".%.16s.".formatted(digest));
  }

  public boolean hasValues(String digest) {
    return isGroundworks() && mark.endsWith(".%.16s".formatted(digest));
  }

  public String secret() {
    return "sh.helm.release.v1." + name + ".v" + number;
  }

  public boolean isDeployed() {
    return status == RevisionStatus.DEPLOYED;
  }

  public boolean hasSucceeded() {
    return isDeployed() || status == RevisionStatus.SUPERSEDED;
  }

  public boolean isPending() {
    return status.isPending();
  }

  /** Checks for what {@code helm uninstall --keep-history} leaves. */
  public boolean isUninstalled() {
    return status == RevisionStatus.UNINSTALLED;
  }
}
