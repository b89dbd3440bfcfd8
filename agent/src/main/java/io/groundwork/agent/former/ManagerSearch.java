package io.groundwork.agent.former;

import io.groundwork.agent.former.FormerStarter.Manager;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds programs that manage a service and would start it again. One counts if it runs or cron runs
 * it, unless its own files show that it does not know the service.
 */
final class ManagerSearch {
  private static final List<String> PUPPET_STATE =
      List.of(
          "/opt/puppetlabs/puppet/cache/state", "/var/cache/puppet/state", "/var/lib/puppet/state");

  /**
   * @param command matches its command line
   * @param records files, or directories of files, that name what it manages
   * @param pauses files that keep it from acting
   */
  private record Program(String name, Pattern command, List<String> records, List<String> pauses) {
    Program(String name, String command, String... records) {
      this(name, Pattern.compile(command), List.of(records), List.of());
    }
  }

  private static final List<Program> PROGRAMS =
      List.of(
          new Program(
              "Puppet",
              Pattern.compile("\\bpuppet:? (agent|apply)\\b"),
              PUPPET_STATE.stream().map(state -> state + "/resources.txt").toList(),
              PUPPET_STATE.stream().map(state -> state + "/agent_disabled.lock").toList()),
          new Program("Ambari", "/ambari_agent/"),
          new Program("Cloudera Manager", "/(cmf-agent|cm agent)\\b"),
          new Program("Chef", "\\b(chef|cinc)-client\\b", "/var/chef/cache/cookbooks"),
          new Program("Salt", "\\bsalt-minion\\b", "/var/cache/salt/minion/files/base"),
          new Program(
              SupervisorSearch.NAME,
              "\\bsupervisord\\b",
              "/etc/supervisord.conf",
              "/etc/supervisord.d",
              "/etc/supervisor/supervisord.conf",
              "/etc/supervisor/conf.d"),
          new Program(
              "Monit",
              "(^|/)monit( |$)",
              "/etc/monitrc",
              "/etc/monit.d",
              "/etc/monit/monitrc",
              "/etc/monit/conf.d",
              "/etc/monit/conf-enabled"));

  private final String service;
  private final MachineFiles files;

  /**
   * @param service kafka or zookeeper
   */
  ManagerSearch(String service, MachineFiles files) {
    this.service = service;
    this.files = files;
  }

  List<Manager> of(List<ProcessFiles> processes, List<String> crontabs) throws IOException {
    List<Manager> managers = new ArrayList<>();
    for (Program program : PROGRAMS) {
      String activity = activity(program, processes, crontabs);
      if (activity == null || program.pauses().stream().anyMatch(files::exists)) {
        continue;
      }
      List<String> records = program.records().stream().filter(files::exists).toList();
      String evidence = records.isEmpty() ? activity : recordOfService(records);
      if (evidence != null) {
        managers.add(new Manager(program.name(), evidence));
      }
    }
    return managers;
  }

  /** Returns the process or the crontab that runs the program; null if there is none. */
  private @Nullable String activity(
      Program program, List<ProcessFiles> processes, List<String> crontabs) throws IOException {
    for (ProcessFiles process : processes) {
      List<String> argv = process.argv();
      String start = String.join(" ", argv.subList(0, Math.min(3, argv.size())));
      if (program.command().matcher(start).find()) {
        return "process " + process.pid();
      }
    }
    for (String crontab : crontabs) {
      if (activeLines(crontab).stream().anyMatch(line -> program.command().matcher(line).find())) {
        return crontab;
      }
    }
    return null;
  }

  private @Nullable String recordOfService(List<String> records) throws IOException {
    for (String record : records) {
      List<String> paths = new ArrayList<>(files.children(record));
      paths.add(record);
      for (String path : paths) {
        if (MachineFiles.name(path).contains(service)
            || activeLines(path).stream().anyMatch(this::namesService)) {
          return path;
        }
      }
    }
    return null;
  }

  private boolean namesService(String line) {
    return line.toLowerCase(Locale.ROOT).contains(service);
  }

  private List<String> activeLines(String path) throws IOException {
    String text = files.text(path);
    return text == null
        ? List.of()
        : text.lines().map(String::strip).filter(line -> !line.matches("[#;].*")).toList();
  }
}
