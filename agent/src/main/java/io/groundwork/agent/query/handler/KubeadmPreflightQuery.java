package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.NodeRequirement;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether kubeadm would work on this node: with kubeadm itself if it is installed, otherwise
 * with the given requirements.
 */
final class KubeadmPreflightQuery {

  private KubeadmPreflightQuery() {}

  static Answer ask(NodeQuery.KubeadmPreflight query) {
    String kubeadm = SystemCommands.locate("kubeadm");
    return kubeadm == null
        ? new Answer.Text(
            "Groundwork's own checks (kubeadm is not installed)\n"
                + unmetRequirements(new NodeChecks(Path.of("/"), new SystemCommands()), query))
        : new KubeadmCommand(kubeadm, query).answer();
  }

  /** Returns the requirements that are not met, in the format of kubeadm. */
  static String unmetRequirements(NodeChecks checks, NodeQuery.KubeadmPreflight query) {
    List<String> lines = new ArrayList<>();
    for (NodeRequirement each : query.expectations()) {
      String wrong = problem(checks, each);
      if (wrong != null) {
        boolean error = each.fatal() && !query.ignored().contains(each.check());
        String level = error ? "ERROR" : "WARNING";
        lines.add("[" + level + " " + each.check() + "]: " + wrong.replace('\n', ' ') + "\n");
      }
    }
    return String.join("", lines);
  }

  private static @Nullable String problem(NodeChecks checks, NodeRequirement each) {
    try {
      return checks.problem(each);
    } catch (java.io.IOException e) {
      return "cannot be checked: " + io.groundwork.agent.resource.files.ResourceErrors.describe(e);
    }
  }

  /**
   * Runs the preflight phase of kubeadm. The process is stopped after the checks of the node, since
   * kubeadm would continue by pulling images, or by looking for a control plane that does not exist
   * yet.
   */
  static final class KubeadmCommand {

    /** Output of kubeadm 1.20 to 1.34 that follows the checks of the node. */
    private static final List<String> DONE =
        List.of(
            "Pulling images required",
            "Discovering cluster-info",
            "Fetching init configuration",
            "Reading configuration from the cluster");

    private static final int LONGEST = 64 << 10;

    private final String kubeadm;
    private final NodeQuery.KubeadmPreflight query;

    KubeadmCommand(String kubeadm, NodeQuery.KubeadmPreflight query) {
      this.kubeadm = kubeadm;
      this.query = query;
    }

    Answer answer() {
      try {
        Path config = Files.createTempFile("groundwork-kubeadm", ".yaml");
        try {
          Files.writeString(config, query.config());
          return run(config);
        } finally {
          Files.deleteIfExists(config);
        }
      } catch (IOException e) {
        return new Answer.Failure("kubeadm cannot be run: " + e.getMessage(), false);
      }
    }

    private Answer run(Path config) throws IOException {
      Process process = start(config);
      AtomicBoolean expired = new AtomicBoolean();
      Thread watch = watch(process, expired);
      List<String> lines = new ArrayList<>();
      boolean done = read(process, lines);
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.toHandle().destroyForcibly();
      watch.interrupt();
      if (expired.get()) {
        int seconds = query.timeoutMillis() / 1000;
        return new Answer.Failure(
            "kubeadm's preflight checks did not finish within " + seconds + " s", false);
      }
      List<String> findings = findings(lines);
      boolean errors = findings.stream().anyMatch(l -> l.startsWith("[ERROR "));
      if (!done && !errors && !exitedSuccessfully(process)) {
        return new Answer.Failure("kubeadm's preflight checks failed: " + last(lines), false);
      }
      String phase = query.join() ? "join" : "init";
      return new Answer.Text(
          "kubeadm " + phase + " phase preflight\n" + String.join("\n", findings) + "\n");
    }

    private Process start(Path config) throws IOException {
      List<String> argv = new ArrayList<>(List.of(kubeadm, query.join() ? "join" : "init"));
      argv.addAll(List.of("phase", "preflight", "--config", config.toString(), "-v=1"));
      if (!query.ignored().isEmpty()) {
        argv.add("--ignore-preflight-errors=" + String.join(",", query.ignored()));
      }
      ProcessBuilder builder = new ProcessBuilder(argv);
      Map<String, String> environment = builder.environment();
      environment.clear();
      environment.put("PATH", SystemCommands.path());
      environment.put("LC_ALL", "C");
      builder.redirectErrorStream(true);
      builder.redirectInput(new File("/dev/null"));
      return builder.start();
    }

    private Thread watch(Process process, AtomicBoolean expired) {
      Thread watch =
          new Thread(
              () -> {
                try {
                  if (!process.waitFor(query.timeoutMillis(), TimeUnit.MILLISECONDS)) {
                    expired.set(true);
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.toHandle().destroyForcibly();
                  }
                } catch (InterruptedException e) {
                  Thread.currentThread().interrupt(); // kubeadm has ended.
                }
              },
              "kubeadm");
      watch.setDaemon(true);
      watch.start();
      return watch;
    }

    /** Reads the output until the checks are done. Returns false if it ends before. */
    private static boolean read(Process process, List<String> lines) throws IOException {
      int left = LONGEST;
      try (BufferedReader in =
          new BufferedReader(
              new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
        for (String line = in.readLine(); line != null && left > 0; line = in.readLine()) {
          if (DONE.stream().anyMatch(line::contains)) {
            return true;
          }
          left -= line.length();
          lines.add(line.strip());
        }
      }
      return false;
    }

    private static boolean exitedSuccessfully(Process process) throws IOException {
      try {
        return process.waitFor() == 0;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while kubeadm was running", e);
      }
    }

    /** Returns the errors and warnings, each joined to a single line. */
    private static List<String> findings(List<String> lines) {
      List<String> findings = new ArrayList<>();
      boolean goesOn = false;
      for (String line : lines) {
        if (line.startsWith("[ERROR ") || line.startsWith("[WARNING ")) {
          findings.add(line);
          goesOn = true;
        } else if (line.isEmpty()
            || line.contains("[preflight]")
            || line.matches("[IWEF]\\d{4} .*")) {
          goesOn = false;
        } else if (goesOn) {
          int last = findings.size() - 1;
          findings.set(last, findings.get(last) + " " + line);
        }
      }
      return findings;
    }

    private static String last(List<String> lines) {
      return lines.isEmpty() ? "no output" : lines.get(lines.size() - 1);
    }
  }
}
