package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A user's own command, with a condition that tells whether it is still needed. The condition is a
 * path that the command creates, or another command that only reads.
 *
 * @param run program and arguments
 * @param creates a path that exists once the command has run; empty if {@code unless} is set
 * @param unless a command that changes nothing, and succeeds once the command has run; may be empty
 * @param undo the command for a reset; empty if there is none
 * @param seconds time limit of each command
 */
public record ConditionalCommand(
    List<String> run, String creates, List<String> unless, List<String> undo, int seconds)
    implements Resource {
  private static final int SHOWN = 60;
  private static final int LAST_LINES = 10;

  public ConditionalCommand {
    run = List.copyOf(run);
    unless = List.copyOf(unless);
    undo = List.copyOf(undo);
  }

  @Override
  public String id() {
    return "command " + line(run);
  }

  private static String line(List<String> argv) {
    String line = String.join(" ", argv).replaceAll("\\s+", " ");
    return line.length() <= SHOWN ? line : line.substring(0, SHOWN) + "…";
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return undo.isEmpty() ? List.of() : List.of(new Reverted(this));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    String missing = missing(node);
    return missing.isEmpty()
        ? Drift.NONE
        : Drift.of("needed", missing, creates.isEmpty() ? "exit code 0" : "exists");
  }

  /** Returns what shows that the command has not run; empty if it has. */
  private String missing(NodeView node) throws IOException {
    if (!creates.isEmpty()) {
      return node.stat(creates) == null ? creates + " does not exist" : "";
    }
    Answer answer = node.ask(new NodeQuery.ExitCode(unless, seconds * 1000));
    if (!(answer instanceof Answer.Text)) {
      throw new IOException(
          "its condition failed: "
              + (answer instanceof Answer.Failure ? ((Answer.Failure) answer).reason() : answer));
    }
    String code = ((Answer.Text) answer).text();
    return code.equals("0") ? "" : line(unless) + ": exit code " + code;
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    try {
      execute(node, run, seconds);
    } catch (IOException e) {
      if (creates.isEmpty() || node.stat(creates) == null) {
        throw e;
      }
      throw new IOException(
          "it failed after it created "
              + creates
              + "; remove that, or the next run skips the command: "
              + e.getMessage(),
          e);
    }
  }

  private static void execute(Node node, List<String> argv, int seconds) throws IOException {
    CommandResult result = node.run(Duration.ofSeconds(seconds), argv);
    if (!result.ok()) {
      String output = lastLines(result.output());
      throw new IOException(
          "exit code "
              + result.exitCode()
              + (output.isEmpty() ? ", without output" : ", the output ends with:\n" + output));
    }
  }

  private static String lastLines(String output) {
    Deque<String> last = new ArrayDeque<>();
    for (String line : output.strip().split("\\R", -1)) {
      last.add(line);
      if (last.size() > LAST_LINES) {
        last.remove();
      }
    }
    return String.join("\n", last);
  }

  /**
   * Runs the {@code undo} of a command that has run.
   *
   * @param command has an {@code undo}
   */
  public record Reverted(ConditionalCommand command) implements Resource {

    @Override
    public String id() {
      return "undo of " + command.id();
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      return command.missing(node).isEmpty() ? Drift.of("present", "has run", "") : Drift.NONE;
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      execute(node, command.undo, command.seconds);
    }
  }
}
