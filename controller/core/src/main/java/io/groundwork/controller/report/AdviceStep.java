package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One step of an {@link Advice}. In JSON, the names of its fields tell the kinds apart. */
public sealed interface AdviceStep {
  /** Returns the step as an imperative clause, in lower case. */
  String text();

  static AdviceStep run(String... arguments) {
    return new RunCommand(List.of(arguments));
  }

  static AdviceStep again(String... options) {
    return new RunAgain(List.of(options));
  }

  /** A command of Groundwork, with the same inventory. */
  record RunCommand(@Json("run") List<String> arguments) implements AdviceStep {
    @Override
    public String text() {
      return "run groundwork " + String.join(" ", arguments);
    }
  }

  /** The command that gave the advice, with these further options. */
  record RunAgain(@Json("again") List<String> options) implements AdviceStep {
    @Override
    public String text() {
      return "run the command again"
          + (options.isEmpty() ? "" : " with " + String.join(" ", options));
    }
  }

  /**
   * An edit of the inventory.
   *
   * @param keys from the top of the file to the setting; a key may contain dots
   * @param value in YAML; null deletes the setting
   */
  record EditInventory(@Json("edit") List<String> keys, @Nullable String value)
      implements AdviceStep {
    @Override
    public String text() {
      String setting = String.join(".", keys);
      return value == null
          ? "delete " + setting + " from the inventory"
          : "set " + setting + ": " + value;
    }
  }

  /**
   * Work on a host that Groundwork cannot do.
   *
   * @param subject the directory, unit or shell command; null if the task concerns the whole
   *     machine
   */
  record OnHost(String host, HostTask task, @Nullable String subject) implements AdviceStep {
    @Override
    public String text() {
      return task.pattern.formatted(host, subject);
    }
  }

  /** The kinds of work on a host. A pattern's arguments are the host and the subject. */
  enum HostTask {
    SWITCH_ON("switch %s on or repair its network"),
    REPLACE_MACHINE("give %s a new machine with the same address"),
    MOUNT_DISK("mount the disk of %2$s on %1$s"),
    REPLACE_DISK("replace the disk of %2$s on %1$s"),
    REPAIR_FILE_SYSTEM("make the file system of %2$s on %1$s work again"),
    ENLARGE_DISK("make room on the disk of %2$s on %1$s"),
    RESTORE_DATA("put all files of %2$s back on %1$s"),
    MOVE_AWAY("move all files of %2$s on %1$s to another place"),
    SET_ADDRESS("give the machine that answers as %s the address %s"),
    RESTORE_FILE("put an intact %2$s back on %1$s"),
    RUN_AS_ROOT("run \"%2$s\" as root on %1$s"),
    STOP_UNIT("stop %2$s on %1$s");

    private final String pattern;

    HostTask(String pattern) {
      this.pattern = pattern;
    }

    public AdviceStep on(String host) {
      return new OnHost(host, this, null);
    }

    public AdviceStep on(String host, String subject) {
      return new OnHost(host, this, subject);
    }
  }
}
