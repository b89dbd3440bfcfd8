package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.RebootQuery.Needed;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the system asks for a reboot: by the file that packages create for it, by a
 * kernel that was installed since the boot, or with needs-restarting on Red Hat's systems.
 */
final class RebootNeed {
  /** The files of Debian and Ubuntu, and of SUSE. */
  private static final List<String> MARKERS = List.of("run/reboot-required", "run/reboot-needed");

  private final Path root;
  private final CommandRunner commands;

  RebootNeed(Path root, CommandRunner commands) {
    this.root = root;
    this.commands = commands;
  }

  Answer answer(Needed query) throws IOException {
    for (String marker : MARKERS) {
      if (Files.exists(root.resolve(marker))) {
        return needed("/" + marker + " exists");
      }
    }
    String kernel = newKernel();
    if (kernel != null) {
      return needed("/boot/" + kernel + " was installed after the last boot");
    }
    Duration limit = Duration.ofMillis(query.timeoutMillis());
    if (has("needs-restarting")) {
      return evaluate(commands.run(limit, List.of("needs-restarting", "-r")));
    }
    if (has("dnf")) {
      return evaluate(commands.run(limit, List.of("dnf", "needs-restarting", "-r")));
    }
    return has("yum") ? withoutTool() : new HostAnswer.RebootNeed(null, null);
  }

  /** Debian creates its file for a new kernel only if unattended-upgrades is installed. */
  private @Nullable String newKernel() throws IOException {
    Path boot = root.resolve("boot");
    if (!Files.isDirectory(boot)) {
      return null;
    }
    try (DirectoryStream<Path> kernels = Files.newDirectoryStream(boot, "vmlinuz-*")) {
      for (Path kernel : kernels) {
        // The modification time is that of the package's build.
        if (Files.isRegularFile(kernel)
            && ((FileTime) Files.getAttribute(kernel, "unix:ctime")).toMillis() > bootMillis()) {
          return kernel.getFileName().toString();
        }
      }
    }
    return null;
  }

  private long bootMillis() throws IOException {
    for (String line : Files.readAllLines(root.resolve("proc/stat"))) {
      if (line.matches("btime [0-9]{1,12}")) {
        return Long.parseLong(line.substring("btime ".length())) * 1000;
      }
    }
    throw new IOException("/proc/stat has no time of the boot");
  }

  /** The exit code 1 stands for a needed reboot as well as for an error of dnf. */
  private static Answer evaluate(CommandResult result) {
    String output = result.output().toLowerCase(Locale.ROOT);
    if (result.ok()) {
      return new HostAnswer.RebootNeed(null, null);
    }
    if (output.contains("reboot is required")) {
      return needed("needs-restarting reports updated core libraries or services");
    }
    if (output.contains("no such command") || output.contains("unknown argument")) {
      return withoutTool();
    }
    return new Answer.Failure("needs-restarting -r failed: " + result.output().strip(), true);
  }

  private boolean has(String program) {
    return Files.exists(root.resolve("usr/bin").resolve(program));
  }

  private static Answer needed(String reason) {
    return new HostAnswer.RebootNeed(reason, null);
  }

  private static Answer withoutTool() {
    return new HostAnswer.RebootNeed(null, "needs-restarting is not installed");
  }
}
