package io.groundwork.agent.former;

import io.groundwork.agent.former.FormerProcess.Configuration;
import io.groundwork.agent.former.FormerProcess.Kind;
import io.groundwork.agent.former.FormerStarter.Line;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Finds what has started a process, and what could start it again. */
final class StarterSearch {
  private static final List<String> RC_LOCAL = List.of("/etc/rc.local", "/etc/rc.d/rc.local");
  private static final List<String> CRON_DIRECTORIES =
      List.of(
          "/etc/cron.d",
          "/var/spool/cron",
          "/var/spool/cron/crontabs",
          "/etc/cron.hourly",
          "/etc/cron.daily",
          "/etc/cron.weekly",
          "/etc/cron.monthly");

  private final String service;
  private final MachineFiles files;
  private final CommandRunner commands;
  private final StartCommands startCommands;

  StarterSearch(
      Kind kind,
      Configuration configuration,
      String user,
      MachineFiles files,
      CommandRunner commands)
      throws IOException {
    this.service = kind.name().toLowerCase(Locale.ROOT);
    this.files = files;
    this.commands = commands;
    this.startCommands = new StartCommands(kind, configuration, homes(user, files), files);
  }

  /** Returns the home directories of root and of a user. */
  private static List<String> homes(String user, MachineFiles files) throws IOException {
    String accounts = files.text("/etc/passwd");
    return (accounts == null ? "" : accounts)
        .lines()
        .map(line -> line.split(":", -1))
        .filter(fields -> fields.length > 5 && fields[5].startsWith("/"))
        .filter(fields -> fields[0].equals("root") || fields[0].equals(user))
        .map(fields -> fields[5])
        .toList();
  }

  /**
   * @param all the processes of the machine
   */
  List<FormerStarter> of(ProcessFiles process, List<ProcessFiles> all, NodeView view)
      throws IOException {
    List<FormerStarter.SystemdUnit> units =
        new ArrayList<>(new UnitSearch(service, startCommands, files, commands).of(process));
    FormerStarter parent = new ParentSearch(files, commands, view, startCommands, all).of(process);
    if (parent != null && !units.isEmpty() && units.get(0).runsIt()) {
      // A manager in the member's own unit ends with that unit. Supervisor may run other programs,
      // so it is spared, unless Groundwork needs the unit's name.
      if (parent instanceof FormerStarter.SupervisorProgram
          && !units.get(0).name().matches(service + "(-controller)?\\.service")) {
        units.remove(0);
      } else {
        parent = null;
      }
    }
    List<FormerStarter.InitScript> scripts = initScripts(units);
    units.forEach(unit -> startCommands.addService(unit.name()));
    scripts.forEach(script -> startCommands.addService(MachineFiles.name(script.path())));

    List<FormerStarter> starters = new ArrayList<>();
    if (parent != null) {
      starters.add(parent);
    }
    starters.addAll(units);
    starters.addAll(scripts);
    starters.addAll(lines(Line.Table.RC_LOCAL, RC_LOCAL));
    starters.addAll(lines(Line.Table.CRON, crontabs()));
    for (FormerStarter.Manager manager : new ManagerSearch(service, files).of(all, crontabs())) {
      if (parent == null || !manager.name().equals(SupervisorSearch.NAME)) {
        starters.add(manager);
      }
    }
    return starters;
  }

  private List<FormerStarter.InitScript> initScripts(List<FormerStarter.SystemdUnit> units)
      throws IOException {
    List<FormerStarter.InitScript> scripts = new ArrayList<>();
    for (String path : files.children("/etc/init.d")) {
      String name = MachineFiles.name(path);
      String text = files.text(path);
      boolean isOfUnit = units.stream().anyMatch(unit -> unit.name().equals(name + ".service"));
      boolean mentions = text != null && text.toLowerCase(Locale.ROOT).contains(service);
      if (text != null && (isOfUnit || (mentions && startCommands.anyLineStarts(text)))) {
        scripts.add(new FormerStarter.InitScript(path, startLinks(name)));
      }
    }
    return scripts;
  }

  private List<String> startLinks(String script) throws IOException {
    List<String> links = new ArrayList<>();
    for (char level : "S12345".toCharArray()) {
      for (String link : files.children(files.real("/etc/rc" + level + ".d"))) {
        if (MachineFiles.name(link).replaceFirst("^S\\d\\d", "/").equals("/" + script)) {
          links.add(link);
        }
      }
    }
    return links;
  }

  private List<String> crontabs() {
    List<String> tables = new ArrayList<>(List.of("/etc/crontab"));
    CRON_DIRECTORIES.forEach(directory -> tables.addAll(files.children(directory)));
    return tables;
  }

  private List<Line> lines(Line.Table table, List<String> paths) throws IOException {
    Set<String> real = new LinkedHashSet<>();
    for (String path : paths) {
      real.add(files.real(path));
    }
    List<Line> found = new ArrayList<>();
    for (String file : real) {
      String text = files.text(file);
      String[] lines = text == null ? new String[0] : text.split("\n", -1);
      for (int i = 0; i < lines.length; i++) {
        if (startCommands.starts(lines[i])) {
          found.add(new Line(table, file, i + 1, lines[i]));
        }
      }
    }
    return found;
  }
}
