package io.groundwork.controller.command.execution;

import io.groundwork.agent.node.ShellWords;
import io.groundwork.inventory.SecretPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Defines the global options. They may be given before or after the command. */
@Command(
    name = "groundwork",
    description =
        "Installs and maintains Kafka, Kafka Connect, ZooKeeper, NFS and Kubernetes on bare machines over SSH, and verifies the result.",
    customSynopsis = "groundwork [OPTIONS] COMMAND",
    optionListHeading = "%nOptions:%n",
    footer = {
      "",
      "Which command for which situation:",
      "  restart     nothing has changed, but the services need new processes",
      "  reboot      the machines need patches or a reboot, and keep their system",
      "  reinstall   working machines are to get a new system, and keep their data",
      "  rebuild     a machine has already lost its system or disk, and is to return",
      "  recover     most of the quorum's data, or a last in-sync replica, is lost",
      "  restore     files, topics, ACLs, offsets or etcd are to return from a backup",
      "  remove      one host is to leave for good, and the cluster goes on",
      "  reset       the cluster is to be uninstalled, or handed back after adopt",
      "",
      "'groundwork' alone says what to do next, such as 'groundwork init HOST...'.",
      "'groundwork COMMAND --help' describes a command and shows examples.",
      "",
      "Exit codes:",
      "  0    done and verified, or nothing to do",
      "  1    internal error",
      "  2    plan found something to change",
      "  3    a gate (health check) is closed, a check failed, a resource could not",
      "       be applied, hosts have drifted, or another run holds the lock",
      "  4    a host could not be reached or authenticated",
      "  5    bad input: inventory, arguments, or a digest that does not match",
      "  130  interrupted"
    })
public final class GlobalOptions {
  /** The inventory's usual name. */
  public static final String HOSTS_YAML = "hosts.yaml";

  @Option(
      names = {"-i", "--inventory"},
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description =
          "Inventory: a file, or a folder with several (default: hosts.yaml in the current"
              + " directory).")
  public @Nullable String inventory;

  @Option(
      names = "--limit",
      paramLabel = "HOSTS",
      split = ",(?![^\\[]*\\])",
      splitSynopsisLabel = ",",
      scope = ScopeType.INHERIT,
      description =
          "Change only these hosts: names, roles and groups, separated by commas. Also 'k0*',"
              + " 'k[01-05]', and '!k03' to leave one out. Groundwork still connects to the other"
              + " members of their clusters and checks them.")
  public List<String> limit = new ArrayList<>();

  @Option(
      names = "--only",
      paramLabel = "COMPONENT",
      split = ",",
      scope = ScopeType.INHERIT,
      description = "Work only on these components, separated by commas.")
  public List<String> only = new ArrayList<>();

  @Option(
      names = "--forks",
      paramLabel = "N",
      defaultValue = "32",
      scope = ScopeType.INHERIT,
      description =
          "Maximum number of hosts to work on at the same time (default: ${DEFAULT-VALUE}).")
  int forks = 32;

  @Option(
      names = "--output",
      paramLabel = "text|json",
      defaultValue = "text",
      scope = ScopeType.INHERIT,
      description =
          "Output format: text, or json with one object per line (default:" + " ${DEFAULT-VALUE}).")
  public Output output = Output.text;

  @Option(
      names = "--bundle",
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "Download nothing, but use this folder, which 'bundle' has written.")
  @Nullable Path bundle;

  @Option(
      names = "--no-color",
      scope = ScopeType.INHERIT,
      description = "Disable colors. The environment variable NO_COLOR has the same effect.")
  boolean noColor;

  @Option(
      names = "-v",
      scope = ScopeType.INHERIT,
      description = "Show every resource, check and diagnosis, and what each host is doing.")
  boolean verbose;

  @Option(
      names = "--debug",
      scope = ScopeType.INHERIT,
      description =
          "Write what SSH and Kafka's clients do to a file, without payloads and secrets.")
  public boolean debug;

  @Option(
      names = "--ask-sudo-password",
      scope = ScopeType.INHERIT,
      description =
          "Prompt once for the sudo password. It is used for all hosts without one in the"
              + " inventory.")
  public boolean askSudoPassword;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help.")
  boolean help;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version.")
  boolean version;

  /** The --throttle of a command that lets members copy their data again; null for no limit. */
  public @Nullable Long copyRate;

  /**
   * Whether the command installs the inventory, or says whether that will work. It then needs a
   * complete bundle and every setting, whereas a repair needs only what it uses.
   */
  public boolean preparesInstall;

  /** Kept here, so that a command that reads the inventory repeatedly runs each program once. */
  final SecretPrograms secretPrograms = SecretPrograms.allowed();

  /** Returns the inventory as typed, or hosts.yaml if the current directory has one, or null. */
  public @Nullable String inventory() {
    return inventory == null && Files.exists(Path.of(HOSTS_YAML)) ? HOSTS_YAML : inventory;
  }

  /** Returns how another command for the same cluster begins, as a shell takes it. */
  public String invocation() {
    return ShellWords.word(System.getProperty("groundwork.program", "groundwork"))
        + (inventory == null ? "" : " -i " + ShellWords.word(inventory))
        + (bundle == null ? "" : " --bundle " + ShellWords.word(bundle.toString()))
        + (askSudoPassword ? " --ask-sudo-password" : "");
  }

  /** Output formats. The constants are spelled as users type them. */
  public enum Output {
    text,
    json
  }
}
