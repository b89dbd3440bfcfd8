package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.resource.kubernetes.Helm;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Looks up the objects that the last revision of a Helm release lists. */
record ReleaseCommands(
    Path root, CommandRunner commands, String release, String namespace, Duration limit) {
  private static final Pattern DOCUMENTS = Pattern.compile("(?m)^---.*$");
  private static final Predicate<String> OBJECT = Pattern.compile("(?m)^ *[^#\\s]").asPredicate();
  private static final Predicate<String> TASK =
      Pattern.compile("(?m)^kind: *[\"']?(Job|Pod)\\b").asPredicate();
  private static final Pattern MISSING =
      Pattern.compile(
          "\\(NotFound\\): (\\S+) \"([^\"]+)\" not found"
              + "|not found for name: \"([^\"]+)\".* no matches for kind \"(\\w+)\"");

  /** Returns the output of kubectl for all its objects, or for the Jobs and Pods of its hooks. */
  CommandResult list(boolean ofHooks, String output) throws IOException {
    return ofHooks ? get("hooks", TASK, true, output) : get("manifest", any -> true, true, output);
  }

  /** Returns a line for each object that the cluster lacks. Jobs and Pods may have expired. */
  String missing() throws IOException {
    CommandResult result = get("manifest", TASK.negate(), false, "--output=name");
    String missing =
        MISSING
            .matcher(result.output())
            .results()
            .map(m ->
                m.group(1) == null ? m.group(4) + " " + m.group(3) : m.group(1) + " " + m.group(2))
            .collect(Collectors.joining("\n"));
    if (!result.ok() && missing.isEmpty()) {
      throw new IOException(Kubectl.problem(result.output()));
    }
    return missing;
  }

  private CommandResult get(String part, Predicate<String> wanted, boolean mayLack, String output)
      throws IOException {
    Path directory = Files.createTempDirectory(root.resolve("run"), "groundwork-release");
    Path objects = directory.resolve("objects.yaml");
    Path config = directory.resolve("kubeconfig");
    try {
      // A manifest can be longer than the output that a command may have.
      List<String> save = Helm.authorized(List.of("helm", "get", part, release, "-n", namespace));
      CommandResult saved = commands.runInto(limit, save, objects);
      if (!saved.ok()) {
        throw new IOException(Helm.error(saved.output()));
      }
      List<String> documents =
          DOCUMENTS.splitAsStream(Files.readString(objects)).filter(OBJECT.and(wanted)).toList();
      if (documents.isEmpty()) {
        return new CommandResult(0, "");
      }
      Files.writeString(objects, String.join("\n---", documents));
      // With --namespace, kubectl would refuse the objects that name another one.
      Files.copy(root.resolve(Kubectl.ADMIN.substring(1)), config);
      kubectl(config, "config", "set-context", "--current", "--namespace=" + namespace)
          .orThrow("kubectl failed");
      return kubectl(
          config, "get", "--filename=" + objects, "--ignore-not-found=" + mayLack, output);
    } finally {
      for (Path each : List.of(objects, config, directory)) {
        Files.deleteIfExists(each);
      }
    }
  }

  private CommandResult kubectl(Path config, String... arguments) throws IOException {
    List<String> argv = Kubectl.command(arguments);
    return commands.run(
        limit, argv.stream().map(each -> each.replace(Kubectl.ADMIN, config.toString())).toList());
  }
}
