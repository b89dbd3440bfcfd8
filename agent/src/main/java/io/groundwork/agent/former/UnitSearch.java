package io.groundwork.agent.former;

import io.groundwork.agent.facts.ProcFiles;
import io.groundwork.agent.former.FormerStarter.SystemdUnit;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.UnitProperties;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the unit that runs a process, and other units whose commands would start it. */
final class UnitSearch {
  private static final List<String> DIRECTORIES =
      List.of("/etc/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system");
  private static final List<String> PROPERTIES =
      ProcFiles.words(
          "MainPID DropInPaths Type Restart ExecStart ExecStop Environment RequiredBy BoundBy"
              + " ConsistsOf WantedBy UpheldBy TriggeredBy");

  /** Units that run the commands of others. A process in one of them is not its purpose. */
  private static final Pattern GENERAL =
      Pattern.compile("(rc[-.]local|crond?|cronie|atd|sshd?(@.*)?|user@.*|.*getty.*)\\.service");

  /** What a unit of Groundwork never has; it has most other restrictions itself. */
  private static final Pattern OWN_SETTING =
      Pattern.compile(
          "((?:Private(?!Devices)|ReadOnly|Inaccessible|IPAddress|Memory|CPU|IO|BlockIO|Nice"
              + "|OOMScore|Limit(?!NOFILE)|ExecStartP)\\w*)\\s*=\\s*(.*)");

  private final String service;
  private final StartCommands startCommands;
  private final MachineFiles files;
  private final CommandRunner commands;

  /**
   * @param service kafka or zookeeper
   */
  UnitSearch(
      String service, StartCommands startCommands, MachineFiles files, CommandRunner commands) {
    this.service = service;
    this.startCommands = startCommands;
    this.files = files;
    this.commands = commands;
  }

  /** Returns the units, the one that runs the process first. */
  List<SystemdUnit> of(ProcessFiles process) throws IOException {
    List<SystemdUnit> units = new ArrayList<>();
    String own = process.unit();
    if (own.endsWith(".service") && !GENERAL.matcher(own).matches()) {
      UnitProperties shown = show(own);
      // The shell of a transient unit may have started several programs, like a login.
      boolean isLasting = !SystemdUnit.TRANSIENT.equals(shown.fileState());
      if (process.pid() == shown.mainPid()
          || (isLasting && (own.contains(service) || startsProgram(shown)))) {
        units.add(unit(own, true, shown));
      }
    }
    for (String name : candidates()) {
      if (!name.equals(own)) {
        UnitProperties shown = show(name);
        boolean isOurs = shown.get("Environment").contains("GROUNDWORK_UNIT=");
        if ("loaded".equals(shown.get("LoadState")) && !isOurs && startsProgram(shown)) {
          units.add(unit(name, false, shown));
        }
      }
    }
    return units;
  }

  private boolean startsProgram(UnitProperties shown) throws IOException {
    return startCommands.anyLineStarts(
        shown.get("ExecStart").replaceAll("\\{ path=\\S+ ; argv\\[]=| ; ignore_.*", ""));
  }

  /** Reads the files first, because asking systemd about every unit takes seconds. */
  private Set<String> candidates() throws IOException {
    Set<String> names = new TreeSet<>();
    Set<String> directories = new TreeSet<>();
    for (String directory : DIRECTORIES) {
      directories.add(files.real(directory));
    }
    for (String directory : directories) {
      for (String path : files.children(directory)) {
        String name = MachineFiles.name(path).replaceFirst("\\.d$", "");
        if (name.endsWith(".service") && !name.contains("@.") && !GENERAL.matcher(name).matches()) {
          for (String file : path.endsWith(".d") ? files.children(path) : List.of(path)) {
            // An alias counts under the name of its unit.
            boolean isAlias = !MachineFiles.name(files.real(file)).equals(MachineFiles.name(file));
            if (!isAlias && hasStartCommand(file)) {
              names.add(name);
            }
          }
        }
      }
    }
    return names;
  }

  private boolean hasStartCommand(String file) throws IOException {
    String text = files.text(file);
    for (String line : (text == null ? "" : text).replace("\\\n", " ").lines().toList()) {
      if (line.strip().startsWith("ExecStart=") && startCommands.starts(line)) {
        return true;
      }
    }
    return false;
  }

  private UnitProperties show(String unit) throws IOException {
    return UnitProperties.show(commands, PROPERTIES, List.of(unit)).get(0);
  }

  private SystemdUnit unit(String name, boolean runsIt, UnitProperties shown) throws IOException {
    return new SystemdUnit(
        name,
        runsIt,
        shown.get("FragmentPath"),
        ProcFiles.words(shown.get("DropInPaths")),
        shown.fileState(),
        shown.get("Type"),
        shown.get("Restart").isEmpty() ? "no" : shown.get("Restart"),
        !shown.get("ExecStop").isBlank(),
        related(shown, "RequiredBy", "BoundBy", "ConsistsOf"),
        related(shown, "WantedBy", "UpheldBy", "TriggeredBy"),
        ownSettings(shown));
  }

  /** Reads the files, because systemctl does not tell a setting from a default. */
  private List<String> ownSettings(UnitProperties shown) throws IOException {
    Set<String> names = new TreeSet<>();
    for (String file :
        ProcFiles.words(shown.get("FragmentPath") + " " + shown.get("DropInPaths"))) {
      String text = file.startsWith("/") ? files.text(file) : null;
      for (String line : (text == null ? "" : text).lines().toList()) {
        Matcher setting = OWN_SETTING.matcher(line.strip());
        if (setting.matches() && setting.group(2).matches("|no|false|off|0")) {
          names.remove(setting.group(1));
        } else if (setting.matches()) {
          names.add(setting.group(1));
        }
      }
    }
    return List.copyOf(names);
  }

  private static List<String> related(UnitProperties shown, String... relations) {
    Set<String> units = new TreeSet<>();
    for (String relation : relations) {
      units.addAll(ProcFiles.words(shown.get(relation)));
    }
    units.removeIf(unit -> unit.endsWith(".target"));
    return List.copyOf(units);
  }
}
