package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery.MissingOfRelease;
import io.groundwork.agent.query.KubernetesQuery.ObjectsOfRelease;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.drift.MaskedText;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.kubernetes.ChartRevision;
import io.groundwork.agent.resource.kubernetes.Helm;
import io.groundwork.agent.resource.kubernetes.HelmProcess;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.agent.resource.system.Polling;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The release of a user's chart. Its state is in the labels of helm's last revision, so every
 * control plane knows it. Applying it starts helm, and a gate awaits the result. It is never
 * uninstalled or rolled back, because both can delete data.
 *
 * @param skipsCrds whether the chart's folders {@code crds} are ignored
 */
public record HelmChart(
    String name, String namespace, Source chart, Values values, boolean skipsCrds)
    implements Resource {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int KUBECTL_MILLIS = 120_000;

  /**
   * A packaged chart.
   *
   * @param path on the node, written by an earlier resource
   * @param name of the user's file, for messages
   */
  public record Source(String path, String name, String digest) {}

  /**
   * The values of a release.
   *
   * @param texts of values files, of which later ones win
   * @param digest changes with their meaning, and with {@code skipsCrds}
   * @param secrets what errors must not quote
   */
  public record Values(List<String> texts, String digest, List<String> secrets) {
    public String mask(String error) {
      return new MaskedText(error, secrets, false).wanted();
    }
  }

  @Override
  public String id() {
    return "Helm release " + namespace + "/" + name;
  }

  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    // A saved plan must not be applied with another chart or other values.
    return new Drift(
        compare(node).differences().stream()
            .map(each ->
                each.comparedBy(
                    each.couldNotBeRead() ? "" : each.seen(), chart.digest(), values.digest()))
            .toList());
  }

  private Drift compare(NodeView node) throws IOException {
    if (node.stat(Kubectl.ADMIN) == null) {
      return Drift.described("cluster", "not created yet", "this release");
    }
    QueryResult<Answer.Text> listed = node.ask(ChartRevision.query(name));
    if (!listed.isAnswered()) {
      return Drift.of(Difference.unanswered("release", listed.why(), "deployed"));
    }
    List<ChartRevision> history = history(listed.answer());
    if (history.isEmpty()) {
      return Drift.of("release", "", chart.name());
    }
    ChartRevision last = history.get(0);
    Drift.Collector drift =
        new Drift.Collector().compare("release", last.status().text(), "deployed");
    if (!last.isGroundworks()) {
      return drift.compare("owner", "helm, revision " + last.number(), "Groundwork").drift();
    }
    if (!last.hasChart(chart.digest())) {
      drift.add(Difference.described("chart", "another", "%s", chart.name()));
    }
    if (!last.hasValues(values.digest())) {
      drift.add(Difference.described("values", "others", "the inventory's"));
    }
    return drift.drift().isEmpty() ? missingObjects(node) : drift.drift();
  }

  private Drift missingObjects(NodeView node) {
    QueryResult<Answer.Text> missing =
        node.ask(new MissingOfRelease(name, namespace, KUBECTL_MILLIS));
    return missing.isAnswered()
        ? new Drift(
            missing
                .answer()
                .text()
                .lines()
                .map(each -> new Difference(each, "", "present"))
                .toList())
        : Drift.of(Difference.unanswered("objects", missing.why(), "present"));
  }

  @Override
  public Drift observeApplied(NodeView node) throws IOException {
    return hasBegun(node) ? Drift.NONE : observe(node);
  }

  /** Checks whether the last revision has this chart and these values, whatever its result. */
  private boolean hasBegun(NodeView node) throws IOException {
    return history(node).stream()
        .limit(1)
        .anyMatch(last -> last.hasChart(chart.digest()) && last.hasValues(values.digest()));
  }

  private List<ChartRevision> history(NodeView node) throws IOException {
    return history(node.ask(ChartRevision.query(name)).orThrow());
  }

  /** Returns the revisions of this release in an answer to their query, the last one first. */
  public List<ChartRevision> history(Answer.Text table) {
    return ChartRevision.parse(table.text()).stream().filter(this::has).toList();
  }

  public boolean has(ChartRevision revision) {
    return revision.namespace().equals(namespace);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    HelmProcess process = new HelmProcess(name);
    if (process.isRunning(node) && hasBegun(node)) {
      return; // The helm of an earlier run is doing this very change.
    }
    boolean isHelm3 = isHelm3(node);
    process.stop(node);
    clearFailedAttempt(node, history(node));
    List<ChartRevision> history = history(node);
    int number = history.isEmpty() ? 1 : history.get(0).number() + 1;
    // An upgrade of a release that has never succeeded would leave out its install hooks.
    boolean isUpgrade =
        history.stream().anyMatch(ChartRevision::hasSucceeded) && !history.get(0).isUninstalled();
    String input = process.directory() + "/input";
    try {
      List<String> release = writeValues(node, process, input);
      // Before 4.3.1, helm 4 installs the CRDs, but does not wait until the cluster serves them.
      if ((isUpgrade || !isHelm3) && !skipsCrds) {
        CommandResult failure = applyCrds(node, release, input + "/rendered", isHelm3);
        // Before a first installation, a chart may fail to render for lack of its own CRDs.
        if (failure != null && isUpgrade) {
          throw new IOException(Helm.error(failure.output()));
        }
      }
      List<String> command = new ArrayList<>(List.of("helm", isUpgrade ? "upgrade" : "install"));
      command.addAll(release);
      command.addAll(
          isUpgrade ? List.of("--reset-values") : List.of("--replace", "--create-namespace"));
      if (!isHelm3) {
        // Only this also removes the fields that a failed revision has set.
        command.addAll(List.of("--server-side=true", "--force-conflicts"));
      }
      command.add("--labels=" + ChartRevision.label(number, chart.digest(), values.digest()));
      command.addAll(List.of("--skip-crds=" + skipsCrds, "--timeout=10m"));
      process.start(node, command);
      Polling.Check isRecorded = () -> history(node).stream().anyMatch(r -> r.number() == number);
      Polling.until(LIMIT, () -> !process.isRunning(node) || isRecorded.holds());
      if (!isRecorded.holds()) {
        process.stop(node);
        String error = process.error(node);
        throw new IOException(error.isEmpty() ? "helm has recorded no revision" : error);
      }
    } catch (IOException e) {
      // Without its cause, which is not masked.
      throw new IOException(values.mask(ResourceErrors.describe(e)));
    } finally {
      delete(node, input);
    }
  }

  private static boolean isHelm3(Node node) throws IOException {
    String version = helm(node, List.of("helm", "version", "--short")).strip();
    if (version.matches("(?s)v3\\.(1[0-2]|[0-9])\\..*")) {
      throw new IOException(
          "helm " + version + " is older than 3.13; add a newer one to kubeadm.archives");
    }
    return version.startsWith("v3.");
  }

  /** Removes what would make helm fail again: the Jobs of hooks, and a pending revision. */
  private void clearFailedAttempt(Node node, List<ChartRevision> history) throws IOException {
    if (history.isEmpty() || history.get(0).hasSucceeded()) {
      return;
    }
    ChartRevision last = history.get(0);
    if (last.isPending() && !last.isGroundworks()) {
      throw Helm.occupied(last.status().text(), last.secret(), namespace);
    }
    List<String> columns =
        List.of(ObjectsOfRelease.HOOK, ObjectRow.NAMESPACE, ObjectRow.KIND, ObjectRow.NAME);
    var hooks = new ObjectsOfRelease(name, namespace, true, columns, KUBECTL_MILLIS);
    for (ObjectRow hook : ObjectRow.parse(node.ask(hooks).orThrow().text(), columns)) {
      if (hook.text(ObjectsOfRelease.HOOK).matches(".*(install|upgrade).*")) {
        String place = "--namespace=" + hook.namespace();
        kubectl(
            node, "delete", hook.text(ObjectRow.KIND), hook.name(), place, "--ignore-not-found");
      }
    }
    if (last.isPending()) {
      String place = "--namespace=" + namespace;
      if (history.size() > 1 && history.get(1).isGroundworks()) {
        // It becomes the last revision again, but no longer describes the objects.
        String label = ChartRevision.label(history.get(1).number(), "changed", "changed");
        kubectl(node, "label", "secret", history.get(1).secret(), label, place, "--overwrite");
      }
      kubectl(node, "delete", "secret", last.secret(), place);
    }
  }

  /** Returns the arguments that name the release, its chart and its values. */
  private List<String> writeValues(Node node, HelmProcess process, String input)
      throws IOException {
    delete(node, process.directory());
    node.makeDirectory(process.directory(), 0, 0, 0700);
    node.makeDirectory(input, 0, 0, 0700);
    List<String> arguments =
        new ArrayList<>(List.of(name, chart.path(), "--namespace=" + namespace));
    for (int i = 0; i < values.texts().size(); i++) {
      String file = input + "/values-" + (i + 1) + ".yaml";
      node.write(file, values.texts().get(i).getBytes(StandardCharsets.UTF_8), 0, 0, 0600);
      arguments.add("--values=" + file);
    }
    return arguments;
  }

  /**
   * helm never upgrades the folders crds. Rendering leaves out those of disabled subcharts.
   *
   * @return the result of helm if it cannot render the chart
   */
  private @Nullable CommandResult applyCrds(
      Node node, List<String> release, String output, boolean isHelm3) throws IOException {
    if (helm(node, List.of("helm", "show", "crds", chart.path())).isBlank()) {
      return null;
    }
    List<String> render = new ArrayList<>(List.of("helm", "template", "--dry-run=server"));
    render.addAll(release);
    render.addAll(List.of("--include-crds", "--output-dir=" + output));
    if (isHelm3) {
      render.add("--validate"); // Otherwise the chart does not see the cluster's APIs.
    }
    CommandResult rendered = node.run(LIMIT, Helm.authorized(render));
    // helm writes the files before it fails for objects of a kind that is new.
    if (!node.isDirectory(output)) {
      return rendered.ok() ? null : rendered;
    }
    for (NodeView.TreeFile file : node.files(output)) {
      if (file.name().matches("[^/]+/(charts/[^/]+/)*crds/.*")) {
        applyFile(node, output + "/" + file.name());
      }
    }
    return null;
  }

  private static void applyFile(Node node, String file) throws IOException {
    String[] apply = {
      "apply",
      Kubectl.SERVER_SIDE,
      "--force-conflicts",
      "--field-manager=helm",
      "-oname",
      "-f",
      file
    };
    for (String object : kubectl(node, apply).lines().toList()) {
      if (object.startsWith("customresourcedefinition.")) {
        kubectl(node, "wait", "--for=condition=Established", object);
      }
    }
  }

  private static void delete(Node node, String directory) throws IOException {
    node.run(LIMIT, List.of("rm", "-rf", "--", directory)).orThrow("cannot delete " + directory);
  }

  private static String helm(Node node, List<String> command) throws IOException {
    CommandResult result = node.run(LIMIT, Helm.authorized(command));
    if (!result.ok()) {
      throw new IOException(Helm.error(result.output()));
    }
    return result.output();
  }

  private static String kubectl(Node node, String... arguments) throws IOException {
    CommandResult result = node.run(LIMIT, Kubectl.command(arguments));
    if (!result.ok()) {
      throw new IOException(
          "kubectl " + arguments[0] + " failed: " + Kubectl.problem(result.output()));
    }
    return result.output();
  }
}
