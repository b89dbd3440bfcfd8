package io.groundwork.agent.resource;

import io.groundwork.agent.former.FormerStarter.SupervisorProgram;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * Simulates Supervisor 3 with the former broker as a program: it restarts a broker that ends, acts
 * on its file only after a reread, and exits with 0 after errors.
 */
final class FakeSupervisor {
  static final String FILE = "/etc/supervisor/conf.d/queue.conf";
  static final String TEXT =
      """
      ; für die Warteschlange
      [program:kafka]
      command=/opt/former/start
        --quietly
      autostart = true

      [program:report]
      command=/opt/report
      autostart=true
      """;

  final SupervisorProgram program;
  boolean answers = true;

  private final TempMachine machine;
  private boolean isInFile = true;
  private boolean isLoaded = true;
  private boolean isRunning = true;

  FakeSupervisor(TempMachine machine, boolean isAlone) throws IOException {
    this.machine = machine;
    this.program =
        new SupervisorProgram(
            isAlone ? "kafka" : "queue",
            "kafka",
            FILE,
            "program:kafka",
            isAlone,
            10,
            List.of("supervisorctl", "-c", "/etc/supervisor/supervisord.conf"));
    machine.put(FILE, TEXT);
  }

  /** Checks whether the broker is its child, and is restarted when it ends. */
  boolean runsBroker() {
    return isRunning;
  }

  CommandResult run(List<String> argv) throws IOException {
    return new CommandResult(
        0, answers ? answer(argv.get(3)) : "unix:///var/run/supervisor.sock no such file");
  }

  private String answer(String action) throws IOException {
    switch (action) {
      case "pid" -> {
        return "77";
      }
      case "reread" -> isInFile = Files.readAllLines(machine.at(FILE)).contains("[program:kafka]");
      case "remove" -> isLoaded = isRunning;
      case "add" -> {
        if (isInFile && !isLoaded) {
          isLoaded = true;
          start();
        }
      }
      case "start" -> start();
      case "stop" -> {
        if (isRunning) {
          isRunning = false;
          machine.former.end();
        }
      }
      case "status" -> {
        return program.id()
            + (!isLoaded ? ": ERROR (no such process)" : isRunning ? "   RUNNING" : "   STOPPED");
      }
      default -> throw new AssertionError("not scripted: " + action);
    }
    return "";
  }

  private void start() throws IOException {
    if (isLoaded && !isRunning) {
      isRunning = true;
      machine.former.start();
    }
  }
}
