package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.former.FormerStarter.SupervisorProgram;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stops a program of Supervisor for good, and starts it again. Its section becomes a comment, and
 * Supervisor forgets it. A program in a group with others only loses its autostart, because
 * Supervisor reloads a group only by restarting all of it.
 *
 * <p>Supervisor 3 exits with 0 after most errors, so only the state that it reports counts.
 */
public record SupervisorControl(SupervisorProgram program) {
  private static final String KEY = "starter.supervisor.";
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Pattern ACTIVE =
      Pattern.compile("\\s(RUNNING|STARTING|BACKOFF|STOPPING)\\b");
  private static final Pattern AUTOSTART = Pattern.compile("(?is)autostart\\s*[=:].*");

  static @Nullable SupervisorControl read(RecordValues values) throws IOException {
    String group = values.optional(KEY + "group");
    return group == null
        ? null
        : new SupervisorControl(
            new SupervisorProgram(
                group,
                values.get(KEY + "name"),
                values.get(KEY + "file"),
                values.get(KEY + "section"),
                Boolean.parseBoolean(values.get(KEY + "alone")),
                (int) values.number(KEY + "stop-seconds"),
                values.list(KEY + "control")));
  }

  void write(RecordValues values) {
    values.put(KEY + "group", program.group());
    values.put(KEY + "name", program.name());
    values.put(KEY + "file", program.file());
    values.put(KEY + "section", program.section());
    values.put(KEY + "alone", program.isAlone());
    values.put(KEY + "stop-seconds", program.stopSeconds());
    values.putList(KEY + "control", program.control());
  }

  /** Checks whether its file would have Supervisor start the program. */
  boolean isEnabled(NodeView node, String ours) throws IOException {
    List<String> lines = StartLine.lines(node, program.file());
    return !disabled(lines, ours).equals(lines);
  }

  /** Changes its file, and stops the program. */
  public void disable(Node node, String ours) throws IOException {
    StartLine.write(node, program.file(), disabled(StartLine.lines(node, program.file()), ours));
    String stopped = run(node, "stop", program.id());
    if (isActive(node)) {
      throw new IOException("Supervisor does not stop " + program.id() + ": " + stopped);
    }
    if (program.isAlone()) {
      run(node, "reread");
      run(node, "remove", program.group());
    }
  }

  private List<String> disabled(List<String> lines, String ours) {
    List<String> result = new ArrayList<>();
    boolean isInSection = false;
    for (String line : enabled(lines, ours)) {
      boolean isHeader = isHeader(line);
      isInSection = isHeader || (isInSection && !line.startsWith("["));
      boolean isOff =
          isInSection
              && !line.isBlank()
              && !line.matches("(?s)[;#].*")
              && (program.isAlone() || AUTOSTART.matcher(line).matches());
      result.add(isOff ? SupervisorProgram.mark(ours) + line : line);
      if (isHeader && !program.isAlone()) {
        result.add(noAutostart(ours));
      }
    }
    return result;
  }

  private static List<String> enabled(List<String> lines, String ours) {
    String prefix = SupervisorProgram.mark(ours);
    return lines.stream()
        .filter(line -> !line.equals(noAutostart(ours)))
        .map(line -> line.startsWith(prefix) ? line.substring(prefix.length()) : line)
        .toList();
  }

  private boolean isHeader(String line) {
    return line.startsWith("[" + program.section() + "]");
  }

  private static String noAutostart(String ours) {
    return "autostart=false ; Groundwork runs " + ours + " instead";
  }

  /** Fails unless Supervisor could start the program again. */
  public void requireStartable(Node node, String ours) throws IOException {
    if (enabled(StartLine.lines(node, program.file()), ours).stream().noneMatch(this::isHeader)) {
      throw new IOException(
          program.file() + " no longer has the section [" + program.section() + "]; put it back");
    }
    String pid = run(node, "pid");
    if (pid.lines().noneMatch(line -> line.matches("[0-9]+"))) {
      throw new IOException(
          "Supervisor ran the former process, and does not answer (" + pid + "); start it");
    }
  }

  /** Restores its file. */
  public void enable(Node node, String ours) throws IOException {
    StartLine.write(node, program.file(), enabled(StartLine.lines(node, program.file()), ours));
  }

  /** Starts the program. Unlike 'update', these commands restart no other program. */
  public void start(Node node) throws IOException {
    String answers = "";
    if (program.isAlone()) {
      answers = run(node, "reread") + "; " + run(node, "add", program.group()) + "; ";
    }
    answers += run(node, "start", program.id());
    if (!isActive(node)) {
      throw new IOException("Supervisor does not start " + program.id() + ": " + answers);
    }
  }

  private boolean isActive(Node node) throws IOException {
    return ACTIVE.matcher(run(node, "status", program.id())).find();
  }

  private String run(Node node, String... arguments) throws IOException {
    List<String> argv = new ArrayList<>(program.control());
    argv.addAll(List.of(arguments));
    return node.run(LIMIT.plusSeconds(program.stopSeconds()), argv).output().strip();
  }
}
