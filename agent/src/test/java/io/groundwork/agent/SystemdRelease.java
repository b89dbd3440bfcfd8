package io.groundwork.agent;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Simulates how a release of systemd answers {@code systemctl show}. */
public enum SystemdRelease {
  /** Ignores properties that a unit lacks. */
  PRESENT,

  /**
   * CentOS 7.3 to 7.9. Ends with exit code 1, without a message, after the first unit that lacks a
   * property. Has no file states for transient and generated units.
   */
  RED_HAT_219;

  private static final Set<String> OF_ALL_UNITS =
      words(
          """
          Id LoadState ActiveState SubState FragmentPath SourcePath DropInPaths UnitFileState
          NeedDaemonReload Transient RequiredBy BoundBy ConsistsOf WantedBy TriggeredBy
          InactiveEnterTimestamp InactiveEnterTimestampMonotonic\
          """);
  private static final Set<String> OF_SERVICES =
      words(
          """
          MainPID Type Restart ExecStart ExecStop Environment Result ExecMainCode ExecMainStatus
          ControlGroup PrivateTmp\
          """);
  private static final Set<String> AFTER_219 = words("UpheldBy NRestarts");

  private static Set<String> words(String text) {
    return Set.of(text.split("\\s+", -1));
  }

  /**
   * Answers a command line.
   *
   * @param properties returns the lines of a unit, as a present release prints them
   */
  public CommandResult show(List<String> argv, UnaryOperator<String> properties) {
    List<String> requested = new ArrayList<>();
    List<String> units = new ArrayList<>();
    for (int i = 2; i < argv.size(); i++) {
      String word = argv.get(i);
      if (word.equals("-p")) {
        requested.addAll(List.of(argv.get(++i).split(",", -1)));
      } else if (!word.startsWith("-")) {
        units.add(word);
      } else if (!word.equals("--") && this == RED_HAT_219) {
        return new CommandResult(1, "systemctl: unrecognized option '" + word + "'\n");
      }
    }
    List<String> paragraphs = new ArrayList<>();
    for (String unit : units) {
      List<String> known = requested.stream().filter(name -> has(unit, name)).toList();
      StringBuilder text = new StringBuilder();
      inOwnWords(properties.apply(unit))
          .lines()
          .filter(line -> known.contains(line.split("=", 2)[0]))
          .forEach(line -> text.append(line).append('\n'));
      paragraphs.add(text.toString());
      if (this == RED_HAT_219 && known.size() < requested.size()) {
        return new CommandResult(1, String.join("\n", paragraphs));
      }
    }
    return new CommandResult(0, String.join("\n", paragraphs));
  }

  private boolean has(String unit, String property) {
    if (AFTER_219.contains(property)) {
      return this == PRESENT;
    }
    if (!OF_ALL_UNITS.contains(property) && !OF_SERVICES.contains(property)) {
      throw new AssertionError("add " + property + " here, as systemd 219 has it or lacks it");
    }
    return OF_ALL_UNITS.contains(property) || unit.endsWith(".service");
  }

  private String inOwnWords(String lines) {
    String text =
        lines.replace("UnitFileState=transient", "Transient=yes\nUnitFileState=transient");
    return this == PRESENT
        ? text
        : text.replace("UnitFileState=transient", "UnitFileState=static")
            .replace("UnitFileState=generated", "UnitFileState=bad");
  }
}
