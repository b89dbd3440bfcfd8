package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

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
  private static final Drift INCOMPLETE = Drift.of("last run", "incomplete", "complete");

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
    if (missing.isEmpty()) {
      return node.stat(marker()) == null ? Drift.NONE : INCOMPLETE;
    }
    return Drift.of(
        new Difference(
            "needed",
            missing,
            creates.isEmpty() ? "exit code 0" : "exists",
            Difference.Kind.DESCRIBED));
  }

  /** Returns what shows that the command has not run; empty if it has. */
  private String missing(NodeView node) throws IOException {
    if (!creates.isEmpty()) {
      return node.stat(creates) == null ? creates + " does not exist" : "";
    }
    long code =
        node.ask(new NodeQuery.ExitCode(unless, seconds * 1000))
            .orThrow(why -> new IOException("its condition failed: " + why))
            .value();
    return code == 0 ? "" : line(unless) + ": exit code " + code;
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (drift.equals(INCOMPLETE)) {
      // Only the user knows whether it is safe to repeat the command.
      throw new IOException("its last run did not finish, but " + advice());
    }
    RecordStore.write(node, marker(), "");
    try {
      execute(node, run, seconds);
    } catch (IOException e) {
      if (isConditionMet(node, e)) {
        throw new IOException("it failed, but " + advice() + ". Cause: " + e.getMessage(), e);
      }
      node.delete(marker());
      throw e;
    }
    node.delete(marker());
  }

  /** Evaluates the condition after a failure, which another error must not hide. */
  private boolean isConditionMet(Node node, IOException failure) throws IOException {
    try {
      return missing(node).isEmpty();
    } catch (IOException e) {
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private String advice() {
    return (creates.isEmpty() ? line(unless) + " succeeds" : creates + " exists")
        + ". To run it again, "
        + (creates.isEmpty() ? "undo what it did" : "remove that")
        + ". To accept the result, remove "
        + marker();
  }

  /**
   * Returns a file that exists while the command runs, and after it stopped half-way. It is named
   * after the condition, so that it still counts when the user has corrected the command.
   */
  private String marker() {
    byte[] condition = (creates + String.join("\0", unless)).getBytes(StandardCharsets.UTF_8);
    String name = UUID.nameUUIDFromBytes(condition).toString().substring(0, 8);
    return RecordStore.FOLDER + "/command-" + name + "-incomplete";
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
      return command.missing(node).isEmpty()
          ? Drift.described("present", "has run", "")
          : Drift.NONE;
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      execute(node, command.undo, command.seconds);
      if (node.stat(command.marker()) != null) {
        node.delete(command.marker());
      }
    }
  }
}
