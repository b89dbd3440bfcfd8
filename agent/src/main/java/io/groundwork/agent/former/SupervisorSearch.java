package io.groundwork.agent.former;

import io.groundwork.agent.former.FormerStarter.Parent;
import io.groundwork.agent.former.FormerStarter.SupervisorProgram;
import io.groundwork.agent.former.SupervisorFiles.Section;
import io.groundwork.agent.node.CommandRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the program of Supervisor that runs a process, and checks that it can be controlled. */
final class SupervisorSearch {
  static final String NAME = "Supervisor";

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final int DEFAULT_STOP_SECONDS = 10;

  private final ProcessFiles supervisord;
  private final String user;
  private final MachineFiles files;
  private final CommandRunner commands;

  /**
   * @param user name of the user of supervisord
   */
  SupervisorSearch(
      ProcessFiles supervisord, String user, MachineFiles files, CommandRunner commands) {
    this.supervisord = supervisord;
    this.user = user;
    this.files = files;
    this.commands = commands;
  }

  /** Returns the script among the first words of a process; null if it is not Supervisor. */
  static @Nullable String script(ProcessFiles process) {
    return process.argv().stream()
        .limit(3)
        .filter(word -> word.matches("(.*/|supervisor\\.)?supervisord"))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the program, or Supervisor as a parent that cannot be controlled.
   *
   * @param child the process that supervisord has started
   */
  FormerStarter of(ProcessFiles child) throws IOException {
    Map<String, String> environment = child.environment();
    String group = environment.get("SUPERVISOR_GROUP_NAME");
    String name = environment.get("SUPERVISOR_PROCESS_NAME");
    String main = configuration();
    if (group == null || name == null || main == null) {
      return refusal(
          main == null ? "its configuration file was not found" : "the program's name is unknown");
    }
    SupervisorFiles configuration = SupervisorFiles.read(files, main, supervisord.environment());
    boolean isAlone = configuration.named("group:" + group).isEmpty();
    String title = "program:" + (isAlone ? group : name);
    List<Section> sections = configuration.named(title);
    if (sections.size() != 1) {
      String count = sections.isEmpty() ? "no section" : "several sections";
      return refusal(main + " and the files that it includes have " + count + " [" + title + "]");
    }
    Section section = sections.get(0);
    if (section.number("numprocs", 1) != 1) {
      return refusal("the section [" + title + "] starts several processes");
    }
    SupervisorProgram program =
        new SupervisorProgram(
            group,
            name,
            section.file(),
            title,
            isAlone,
            section.number("stopwaitsecs", DEFAULT_STOP_SECONDS),
            control(main));
    String answer = askPid(program);
    return answer.lines().anyMatch(Integer.toString(child.pid())::equals)
        ? program
        : refusal("supervisorctl answers: " + answer.lines().reduce("", (first, last) -> last));
  }

  Parent refusal(String obstacle) {
    return new Parent(NAME, supervisord.pid(), obstacle);
  }

  private String askPid(SupervisorProgram program) {
    List<String> argv = new ArrayList<>(program.control());
    argv.addAll(List.of("pid", program.id()));
    try {
      return commands.run(LIMIT, argv).output().strip();
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** The script and the configuration are those of supervisord's user, so it runs as that user. */
  private List<String> control(String main) throws IOException {
    List<String> argv = new ArrayList<>();
    if (!user.equals("root")) {
      argv.addAll(List.of("/sbin/runuser", "-u", user, "--"));
    }
    String beside = scriptDirectory() + "/supervisorctl";
    argv.addAll(List.of(files.exists(beside) ? beside : "supervisorctl", "-c", main));
    return argv;
  }

  private String scriptDirectory() throws IOException {
    String script = script(supervisord);
    return script == null || !script.contains("/")
        ? "/usr/bin"
        : MachineFiles.parent(absolute(script));
  }

  /** Returns the file on the command line, or else the first that Supervisor looks for. */
  private @Nullable String configuration() throws IOException {
    List<String> argv = supervisord.argv();
    String prefix = MachineFiles.parent(scriptDirectory());
    List<String> paths =
        List.of(
            prefix + "/etc/supervisord.conf",
            prefix + "/supervisord.conf",
            "supervisord.conf",
            "etc/supervisord.conf",
            "/etc/supervisord.conf",
            "/etc/supervisor/supervisord.conf");
    for (int i = 1; i < argv.size(); i++) {
      String word = argv.get(i);
      if (word.matches("-[ns]*c|--configuration") && i + 1 < argv.size()) {
        paths = List.of(argv.get(i + 1));
      } else if (word.matches("(-[ns]*c|--configuration=).+")) {
        paths = List.of(word.replaceFirst("-[ns]*c(?!onfiguration=)|--configuration=", ""));
      }
    }
    for (String path : paths) {
      if (Files.isRegularFile(files.at(absolute(path)))) {
        return absolute(path);
      }
    }
    return null;
  }

  private String absolute(String path) throws IOException {
    return Path.of(supervisord.directory()).resolve(path).normalize().toString();
  }
}
