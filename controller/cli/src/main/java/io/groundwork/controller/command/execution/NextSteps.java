package io.groundwork.controller.command.execution;

import io.groundwork.controller.command.lab.LabScript;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.Terminal;
import io.groundwork.controller.report.history.RunLog;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Says where the user is, and what comes next: the answer to {@code groundwork} alone. */
public final class NextSteps {
  /** How many of the newest run logs are searched for the last installation. */
  private static final int SEARCHED = 100;

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  private final @Nullable String inventory;
  private final String option;

  /**
   * @param typed whether the user named the inventory, so that the next commands need it, too
   */
  public NextSteps(@Nullable String inventory, boolean typed) {
    this.inventory = inventory;
    this.option = typed ? " -i " + inventory : "";
  }

  public void print() {
    if (inventory == null) {
      Terminal.sayWrapped("This directory has no inventory (hosts.yaml). Next:");
      step("init root@10.0.0.11-13", "create one for these machines");
      step("adopt root@10.0.0.11-13", "or for the cluster that they run");
      if (LabScript.exists()) {
        step("demo", "or try it on local containers");
      }
    } else {
      printFor(inventory);
    }
    step("--help", "all commands");
  }

  private void printFor(String file) {
    LoadResult read =
        InventoryLoader.load(
            Path.of(file), new ComponentRegistry().schemas(), SecretSource.ofThisMachine());
    Inventory draft = read.draft();
    if (draft == null || read.hasErrors()) {
      Terminal.sayWrapped(file + " has errors. Next:");
      step("validate" + option, "show them, with line and column");
      return;
    }
    int hosts = draft.hosts().size();
    String what =
        file + ": cluster " + draft.cluster() + ", " + hosts + (hosts == 1 ? " host" : " hosts");
    RunLog last = lastInstall(file);
    if (last == null) {
      Terminal.sayWrapped(what + ", not installed from here yet. Next:");
      step("check" + option, "check that the machines are suitable");
      step("plan" + option, "show what would change");
      step("install" + option, "install and verify");
      return;
    }
    String result = last.ended() ? ExitCodes.word(last.exit()) : "did not finish";
    String when = TIME.format(last.began().atZone(ZoneId.systemDefault()));
    Terminal.sayWrapped(what + ". Last install: " + when + ", " + result + ". Next:");
    if (last.ended() && last.exit() == ExitCodes.DONE) {
      step("status" + option, "show how the cluster is");
      step("plan" + option, "show what an install would change");
    } else {
      step("report", "show what happened");
      step("install" + option, "continue");
    }
  }

  private static @Nullable RunLog lastInstall(String inventory) {
    try {
      List<Path> logs = new RunLogs(LocalDirectories.runs()).logs();
      for (int i = logs.size() - 1; i >= Math.max(0, logs.size() - SEARCHED); i--) {
        RunLog log = RunLog.glance(logs.get(i));
        if (log.command().equals("install")
            && log.inventory().equals(CurrentRun.absolute(inventory))) {
          return log;
        }
      }
      return null;
    } catch (IOException e) {
      Terminal.warn("groundwork: the logs of past runs cannot be read: " + e);
      return null;
    }
  }

  /** Prints a command with its purpose, which gets its own line on a narrow terminal. */
  public static void step(String command, String purpose) {
    String line = "  groundwork %-24s %s".formatted(command, purpose);
    Terminal.say(
        line.length() <= Terminal.columns()
            ? line
            : "  groundwork " + command + "\n    " + purpose);
  }
}
