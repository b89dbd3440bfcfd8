package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.KubernetesQuery.JoinCredentials;
import io.groundwork.agent.query.objects.KubectlException;
import io.groundwork.agent.query.objects.ManifestApplier;
import io.groundwork.agent.query.objects.ManifestReview;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.kubernetes.HelmProcess;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers queries to a Kubernetes cluster with the kubectl and kubeadm of a control plane node, so
 * that no credentials leave the node.
 */
final class KubernetesCommands {
  private static final Pattern JOIN_COMMAND =
      Pattern.compile("--token (\\S+)\\s+--discovery-token-ca-cert-hash (sha256:\\S+)");
  private static final Pattern KEY = Pattern.compile("(?m)^\\s*([0-9a-f]{64})\\s*$");

  /** How Kubernetes, Kafka and Pulsar refuse a write by a rule, which a retry meets again. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "denied (?:the )?request|exceeded quota|(?:TopicAuthorization|PolicyViolation|RecordTooLarge|InvalidMessage)Exception");

  /** Longer than kubeadm needs to join, and short enough to be worthless soon. */
  private static final String TOKEN_LIFETIME = "15m";

  private final Map<Class<?>, Handler<KubernetesQuery<?>>> handlers = new HashMap<>();
  private final Path root;
  private final CommandRunner commands;

  /**
   * @param root the paths of all files are below it
   */
  KubernetesCommands(Path root, CommandRunner commands) {
    this.root = root;
    this.commands = commands;
    on(
        KubernetesQuery.Read.class,
        (q, limit) -> text(limit, Kubectl.command("get", "--raw", q.path())));
    on(KubernetesQuery.Objects.class, (q, limit) -> lines(limit, list(q)));
    on(KubernetesQuery.ObjectsOfFiles.class, (q, limit) -> lines(limit, list(q)));
    on(
        KubernetesQuery.Differences.class,
        (q, limit) -> new ManifestReview(root, commands, limit).differences(q));
    on(
        KubernetesQuery.ReviewManifest.class,
        (q, limit) -> new ManifestReview(root, commands, limit).notes(q));
    on(
        KubernetesQuery.Apply.class,
        (q, limit) ->
            new ManifestApplier(root, commands, q.manifest(), limit, Duration.ofSeconds(5))
                .apply());
    on(JoinCredentials.class, (q, limit) -> credentials(limit, q.config()));
    on(
        KubernetesQuery.Images.class,
        (q, limit) ->
            text(limit, List.of("ctr", "--namespace=k8s.io", "images", "list", "--quiet")));
    on(KubernetesQuery.RolledOut.class, (q, limit) -> rolledOut(limit, q));
    on(KubernetesQuery.Run.class, (q, limit) -> trial(limit, inPod(q)));
    on(
        KubernetesQuery.PodConnections.class,
        (q, limit) -> new PodNetwork(root, commands).connect(q));
    on(KubernetesQuery.Temporary.class, (q, limit) -> temporary(limit, q));
    on(KubernetesQuery.RemoveNode.class, (q, limit) -> removeNode(q));
    on(
        KubernetesQuery.Drain.class,
        (q, limit) -> new DrainCommands(commands, q.node(), limit).drain());
    on(
        KubernetesQuery.EndDrain.class,
        (q, limit) -> new DrainCommands(commands, q.node(), limit).end(q.awaitsWorkloads()));
    on(
        KubernetesQuery.ServersCurrent.class,
        (q, limit) -> new ControlPlaneCommands(root, commands, q.node(), limit).serversCurrent());
    on(
        KubernetesQuery.SaveEtcd.class,
        (q, limit) -> new ControlPlaneCommands(root, commands, q.node(), limit).saveEtcd(q.file()));
    on(
        KubernetesQuery.EtcdWithout.class,
        (q, limit) -> new EtcdCommands(commands, q.node(), limit).without(q.member(), q.address()));
    on(
        KubernetesQuery.RemoveEtcdMember.class,
        (q, limit) -> new EtcdCommands(commands, q.node(), limit).remove(q.member(), q.address()));
    on(
        KubernetesQuery.ShrinkEtcd.class,
        (q, limit) -> new EtcdCommands(commands, q.node(), limit).shrink(q.member(), q.address()));
    on(KubernetesQuery.Addresses.class, (q, limit) -> ControlPlaneCommands.addresses(q.name()));
    on(
        KubernetesQuery.ProgramVersion.class,
        (q, limit) -> new ProgramVersions(root, commands).answer(q));
    on(KubernetesQuery.ObjectsOfRelease.class, this::objectsOfRelease);
    on(
        KubernetesQuery.MissingOfRelease.class,
        (q, limit) ->
            new Answer.Text(
                new ReleaseCommands(root, commands, q.release(), q.namespace(), limit).missing()));
    on(KubernetesQuery.HelmEnded.class, (q, limit) -> helmEnded(new HelmProcess(q.release())));
    on(
        KubernetesQuery.AdminConfig.class,
        (q, limit) -> new Answer.Text(Files.readString(root.resolve(Kubectl.ADMIN.substring(1)))));
  }

  /** Answers one type of query within a time limit. */
  private interface Handler<Q> {
    Answer answer(Q query, Duration limit) throws IOException;
  }

  private <Q> void on(Class<Q> type, Handler<Q> handler) {
    handlers.put(type, (query, limit) -> handler.answer(type.cast(query), limit));
  }

  boolean answers(Class<?> type) {
    return handlers.containsKey(type);
  }

  /** Returns the answer; a {@link Answer.Failure} if a command failed. */
  Answer answer(KubernetesQuery<?> query) {
    Duration limit = Duration.ofMillis(query.timeoutMillis());
    try {
      return Objects.requireNonNull(handlers.get(query.getClass())).answer(query, limit);
    } catch (KubectlException e) {
      return failure(new CommandResult(1, e.output()));
    } catch (IOException e) {
      return new Answer.Failure(ResourceErrors.describe(e), false);
    }
  }

  private static List<String> list(KubernetesQuery.Objects query) {
    List<String> argv = new ArrayList<>(Kubectl.command("get", query.kind()));
    argv.add(query.namespace().isEmpty() ? "--all-namespaces" : "--namespace=" + query.namespace());
    if (!query.selector().isEmpty()) {
      argv.add("--selector=" + query.selector());
    }
    argv.add(ObjectRow.outputOfList(query.columns()));
    return argv;
  }

  private static List<String> list(KubernetesQuery.ObjectsOfFiles query) {
    String output = ObjectRow.outputOfAny(query.columns());
    return Kubectl.command("get", "--filename=" + query.directory(), "--ignore-not-found", output);
  }

  private Answer objectsOfRelease(KubernetesQuery.ObjectsOfRelease query, Duration limit)
      throws IOException {
    var release = new ReleaseCommands(root, commands, query.release(), query.namespace(), limit);
    return lines(release.list(query.ofHooks(), ObjectRow.outputOfAny(query.columns())));
  }

  private Answer helmEnded(HelmProcess process) throws IOException {
    LiveView node = new LiveView(root, commands);
    return process.isRunning(node)
        ? new Answer.Failure("helm is running", false)
        : new Answer.Text(process.error(node));
  }

  private Answer rolledOut(Duration limit, KubernetesQuery.RolledOut query) throws IOException {
    return text(
        limit,
        Kubectl.command(
            "rollout",
            "status",
            query.workload(),
            "--namespace=" + query.namespace(),
            // Shorter than the limit, after which the answer would be an error without a reason.
            "--timeout=" + Math.max(1, limit.toSeconds() - 5) + "s"));
  }

  private static List<String> inPod(KubernetesQuery.Run run) {
    List<String> argv = new ArrayList<>(Kubectl.command("exec", run.pod()));
    argv.addAll(List.of("--namespace=" + run.namespace(), "--container=" + run.container(), "--"));
    argv.addAll(run.command());
    return argv;
  }

  private Answer text(Duration limit, List<String> argv) throws IOException {
    CommandResult result = commands.run(limit, argv);
    return result.ok() ? new Answer.Text(result.output().strip()) : failure(result);
  }

  private Answer trial(Duration limit, List<String> argv) throws IOException {
    CommandResult result = commands.run(limit, argv);
    if (result.ok()) {
      return new Answer.Text(result.output().strip());
    }
    return result
        .output()
        .lines()
        .filter(REFUSAL.asPredicate())
        .findFirst()
        .<Answer>map(line -> new Answer.Failure(line, true))
        .orElseGet(() -> failure(result));
  }

  /** Runs a command that prints a table, and removes what kubectl logs in between. */
  private Answer lines(Duration limit, List<String> argv) throws IOException {
    return lines(commands.run(limit, argv));
  }

  private Answer lines(CommandResult result) {
    return result.ok() ? new Answer.Text(Kubectl.withoutLog(result.output())) : failure(result);
  }

  private Answer failure(CommandResult result) {
    return new StoppedApiServer(new LiveView(root, commands)).explain(result.output());
  }

  /** Writes a manifest, which may contain secrets, to a file that only root can read. */
  private Path write(String manifest) throws IOException {
    Path directory = Files.createDirectories(root.resolve("run"));
    Path file = Files.createTempFile(directory, "groundwork-manifest", ".yaml");
    Files.write(file, manifest.getBytes(StandardCharsets.UTF_8));
    return file;
  }

  private Answer credentials(Duration limit, String config) throws IOException {
    CommandResult token =
        commands.run(
            limit,
            List.of(
                "kubeadm",
                "token",
                "create",
                "--kubeconfig=" + Kubectl.ADMIN,
                "--ttl=" + TOKEN_LIFETIME,
                "--description=Groundwork",
                "--print-join-command"));
    Matcher join = JOIN_COMMAND.matcher(token.output());
    if (!token.ok()) {
      return failure(token);
    }
    if (!join.find()) {
      // Not shown, because the output may contain the token.
      return new Answer.Failure("kubeadm did not return a token", false);
    }
    Map<String, String> credentials = new TreeMap<>();
    credentials.put(JoinCredentials.TOKEN, join.group(1));
    credentials.put(JoinCredentials.AUTHORITY, join.group(2));
    return config.isEmpty()
        ? new ClusterAnswer.Credentials(credentials)
        : withCertificateKey(limit, config, credentials);
  }

  /** Stores the certificates of the control planes in the cluster, encrypted with a new key. */
  private Answer withCertificateKey(Duration limit, String config, Map<String, String> credentials)
      throws IOException {
    Path file = write(config);
    try {
      CommandResult uploaded =
          commands.run(
              limit,
              List.of(
                  "kubeadm",
                  "init",
                  "phase",
                  "upload-certs",
                  "--upload-certs",
                  "--config=" + file));
      Matcher key = KEY.matcher(uploaded.output());
      if (!uploaded.ok()) {
        return failure(uploaded);
      }
      if (!key.find()) {
        return new Answer.Failure("kubeadm did not return a certificate key", false);
      }
      credentials.put(JoinCredentials.CERTIFICATE_KEY, key.group(1));
      return new ClusterAnswer.Credentials(credentials);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private Answer temporary(Duration limit, KubernetesQuery.Temporary query) throws IOException {
    Path file = write(query.manifest());
    try {
      String name = "--filename=" + file;
      return trial(
          limit,
          query.isDeletion()
              ? Kubectl.command("delete", "--ignore-not-found", "--wait=false", name)
              : Kubectl.command("apply", Kubectl.SERVER_SIDE, Kubectl.MANAGER, name));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private Answer removeNode(KubernetesQuery.RemoveNode query) throws IOException {
    Duration limit = Duration.ofMillis(query.timeoutMillis());
    CommandResult known =
        commands.run(
            limit,
            Kubectl.command(
                "get", "node", query.node(), "--output=jsonpath={.spec.unschedulable}"));
    if (!known.ok()) {
      return known.output().contains("NotFound")
          ? new Answer.Text("the cluster does not list " + query.node())
          : failure(known);
    }
    if (!query.isGone()) {
      Answer drained = new DrainCommands(commands, query.node(), limit).evict();
      if (drained instanceof Answer.Failure) {
        if (!known.output().contains("true")) {
          // The node stays, so it accepts pods again.
          commands.run(limit, Kubectl.command("uncordon", query.node()));
        }
        return drained;
      }
    }
    return text(limit, Kubectl.command("delete", "node", query.node()));
  }
}
