package io.groundwork.agent.former;

import java.util.List;

/** Something that has started a former process, or could start it again. */
public sealed interface FormerStarter {

  /** Returns its name for messages, without the text of any command. */
  String description();

  /**
   * A service unit, also one that systemd has generated from an init script.
   *
   * @param runsIt whether the process is in its control group; otherwise its commands start the
   *     same program
   * @param file its FragmentPath
   * @param enabled its UnitFileState: enabled, disabled, generated ...
   * @param type simple, forking ...
   * @param restart no, always, on-failure ...
   * @param hasStopCommand whether it has an ExecStop
   * @param dependents loaded units that stop when it stops: RequiredBy, BoundBy and ConsistsOf,
   *     without targets
   * @param wantedBy loaded units other than targets that start it: WantedBy, UpheldBy, TriggeredBy
   * @param ownSettings names of its limits, restrictions and further commands, which Groundwork's
   *     unit does not have
   */
  record SystemdUnit(
      String name,
      boolean runsIt,
      String file,
      List<String> dropIns,
      String enabled,
      String type,
      String restart,
      boolean hasStopCommand,
      List<String> dependents,
      List<String> wantedBy,
      List<String> ownSettings)
      implements FormerStarter {
    static final String TRANSIENT = "transient";

    /** Checks whether it vanishes when it stops, as those of systemd-run do. */
    public boolean isTransient() {
      return enabled.equals(TRANSIENT);
    }

    @Override
    public String description() {
      return "the unit " + name;
    }
  }

  /**
   * A script in /etc/init.d that starts the program.
   *
   * @param links its start links in the directories of the run levels
   */
  record InitScript(String path, List<String> links) implements FormerStarter {
    @Override
    public String description() {
      return "the init script " + path;
    }
  }

  /**
   * A line of rc.local or of a crontab that starts the program, itself or through a script.
   *
   * @param file the real path
   * @param number of the line, from 1
   * @param text the whole line
   */
  record Line(Table table, String file, int number, String text) implements FormerStarter {
    /** The kinds of files with such lines. */
    public enum Table {
      /** A shell script that runs at boot. */
      RC_LOCAL,
      /** A crontab, or a script in /etc/cron.hourly and its like. */
      CRON
    }

    @Override
    public String description() {
      return (table == Table.CRON ? "cron" : "rc.local") + " (" + file + ":" + number + ")";
    }
  }

  /**
   * The program of Supervisor that runs the process.
   *
   * @param name of its process in the group
   * @param file the real path of the file with its section
   * @param section for example program:kafka
   * @param isAlone whether it is in no section [group:NAME]
   * @param stopSeconds how long Supervisor waits for its end before it kills it
   * @param control the command line of supervisorctl, without the action
   */
  record SupervisorProgram(
      String group,
      String name,
      String file,
      String section,
      boolean isAlone,
      int stopSeconds,
      List<String> control)
      implements FormerStarter {
    /** Returns the prefix that makes a line of its section a comment while a unit runs instead. */
    public static String mark(String unit) {
      return "; Groundwork runs " + unit + " instead: ";
    }

    /** Returns the name that supervisorctl shows and takes. */
    public String id() {
      return group.equals(name) ? name : group + ":" + name;
    }

    @Override
    public String description() {
      return "Supervisor's program " + id() + " (" + file + ")";
    }
  }

  /**
   * A parent that starts the process again when it ends, and that Groundwork cannot control.
   *
   * @param name for example runit
   * @param obstacle why it cannot be controlled
   */
  record Parent(String name, int pid, String obstacle) implements FormerStarter {
    @Override
    public String description() {
      return name + " (process " + pid + ")";
    }
  }

  /**
   * A running program that starts services and may rewrite their files.
   *
   * @param name Puppet, Ambari, Chef, Salt, Supervisor, Monit or Cloudera Manager
   * @param evidence the file in which it names the program, or its process
   */
  record Manager(String name, String evidence) implements FormerStarter {
    @Override
    public String description() {
      return name + " (" + evidence + ")";
    }
  }
}
