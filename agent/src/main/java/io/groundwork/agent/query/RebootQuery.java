package io.groundwork.agent.query;

/** A question about the boot of this node, or a step of its reboot. */
public sealed interface RebootQuery extends NodeQuery {
  /** The file in which an unfinished round of reboots records how far it got on this node. */
  String RECORD = "/var/lib/groundwork/reboot-round";

  /** The directory with the user's last command, its output and its exit code. */
  String COMMAND_DIRECTORY = "/var/lib/groundwork/reboot-command";

  /**
   * Reads the present boot. Answered with {@link Answer.Tree}: {@link #ID}, {@link #SYSTEM}, and
   * {@link #RECORD_TEXT} if the node has a record.
   */
  record Boot(int timeoutMillis) implements RebootQuery, NodeQuery.ReadOnly {
    /** The random id that the kernel creates at every boot. */
    public static final String ID = "id";

    /** The state that systemd reports: starting, running, stopping and others. */
    public static final String SYSTEM = "system";

    public static final String RECORD_TEXT = "record";
  }

  /**
   * Finds out whether the system asks for a reboot. Answered with {@link Answer.Tree}: {@link
   * #REASON} if it does, and {@link #DOUBT} if it does not but lacks the tool that would know.
   */
  record Needed(int timeoutMillis) implements RebootQuery, NodeQuery.ReadOnly {
    public static final String REASON = "reason";
    public static final String DOUBT = "doubt";
  }

  /**
   * Starts a user's command in a shell that outlives the agent, because a package manager must not
   * end half-way when the connection does. Starts nothing if this attempt is running or has
   * succeeded. Answered with {@link Answer.Text}, which is empty only if the command was started.
   * Fails while the command of another attempt is running.
   *
   * @param attempt identifies the command and the round of reboots
   */
  record StartCommand(String attempt, String command, int timeoutMillis) implements RebootQuery {}

  /**
   * Reads the state of the last command. Answered with {@link Answer.Tree}: {@link #OUTPUT}, and
   * {@link #STATE}, which is the exit code, {@link #RUNNING} or {@link #KILLED}.
   */
  record CommandState(int timeoutMillis) implements RebootQuery, NodeQuery.ReadOnly {
    public static final String STATE = "state";
    public static final String RUNNING = "running";
    public static final String KILLED = "killed";

    /** The last lines of its output. */
    public static final String OUTPUT = "output";
  }

  /**
   * Asks systemd to reboot the node. Answered with {@link Answer.Text}, unless the connection ends
   * first. Fails while a user's command is running.
   *
   * @param boot the id of the boot to end; a node with another id refuses
   */
  record Reboot(String boot, int timeoutMillis) implements RebootQuery {}
}
