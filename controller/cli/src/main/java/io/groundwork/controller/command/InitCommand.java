package io.groundwork.controller.command;

import io.groundwork.agent.node.ShellWords;
import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.NextSteps;
import io.groundwork.controller.command.execution.SudoPasswordPrompt;
import io.groundwork.controller.command.init.InspectedInventory;
import io.groundwork.controller.command.init.NamedHosts;
import io.groundwork.controller.command.init.PortablePaths;
import io.groundwork.controller.command.init.StarterAnsible;
import io.groundwork.controller.command.init.StarterInventory;
import io.groundwork.controller.command.init.StarterVagrant;
import io.groundwork.controller.command.init.SudoPassword;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Terminal;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork init}. */
@Command(
    name = "init",
    description = {
      "Creates an inventory.",
      "",
      "With hosts, --from or --vagrant, the file can be installed as it is. Without, it is a template: comments explain"
          + " the settings, and values marked <...> are to be replaced.",
      "",
      "With --inspect, export SSH_PASSWORD or SUDO_PASSWORD if the login needs them. Unknown host keys are shown, and added to known_hosts; the inventory then accepts no others."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork init --inspect root@10.0.0.11-13",
      "  groundwork init root@10.0.0.11-13",
      "  groundwork init 'ops@k[01-30].example.com' --roles kafka,kafka-controller",
      "  groundwork init ops@10.0.0.21-24 --roles kubeadm",
      "  groundwork init 10.0.0.21 --roles nfs -i nfs.yaml",
      "  groundwork init --from inventory.ini",
      "  groundwork init --from inventory.yml --roles mq=kafka,zk=zookeeper",
      "  groundwork init --vagrant",
      "  groundwork init"
    })
final class InitCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Parameters(
      paramLabel = "[USER@]HOST",
      arity = "0..*",
      description =
          "Addresses or names of the machines, also as ranges. The default user is root."
              + " Aliases and users of ~/.ssh/config apply as in ssh.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--roles",
      paramLabel = "ROLE",
      split = ",",
      description =
          "What to install, separated by commas (default: kafka,kafka-controller). Only one or three of"
              + " the hosts become controllers or ZooKeeper members. With --from, the groups decide, and GROUP=ROLE sets a group's role: also control-plane, or none.")
  private List<String> givenRoles = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description =
          "Take hosts, logins and roles from this inventory of Ansible: INI, YAML or a folder. It copies no password, and runs nothing.")
  private @Nullable Path from;

  @Option(
      names = "--archives",
      paramLabel = "DIR",
      defaultValue = ".",
      description =
          "Folder with tarballs to install (default: the current one). What is not there is"
              + " downloaded from its publisher.")
  private Path archives = Path.of(".");

  @Option(
      names = "--vagrant",
      paramLabel = "DIR",
      arity = "0..1",
      fallbackValue = ".",
      description =
          "Take the running machines of the Vagrantfile in this folder (default: the current one)."
              + " Names after DIR select some of them.")
  private @Nullable Path vagrant;

  @Option(
      names = "--inspect",
      description =
          "Log in, and choose the JDK, data directories, heaps and the firewall's clients for these machines. It changes nothing there.")
  private boolean inspect;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "With --inspect: private key for the login (default: those that ssh uses).")
  private @Nullable Path key;

  @Option(
      names = "--known-hosts",
      paramLabel = "FILE",
      description =
          "With --inspect: file with the keys of the hosts (default: ~/.ssh/known_hosts).")
  private @Nullable Path knownHosts;

  @Option(names = "--force", description = "Overwrite the file if it exists.")
  private boolean force;

  @Override
  public Integer call() throws IOException {
    Path file = Path.of(options.inventory == null ? GlobalOptions.HOSTS_YAML : options.inventory);
    String text;
    StarterAnsible ansible;
    try {
      ansible = from == null ? null : readAnsible(from, file);
      text = text(file, ansible);
      requireValid(text, ansible);
      PortablePaths paths = PortablePaths.of(file);
      write(file, schemaLine(paths) + paths.rewrite(text));
    } catch (FailureException e) {
      Terminal.warn(e.allFailures());
      return e.failure().exitCode();
    } catch (FileAlreadyExistsException e) {
      Terminal.warn("groundwork: " + file + " already exists; use --force to overwrite it");
      return ExitCodes.BAD_INPUT;
    } catch (IOException e) {
      Terminal.warn("groundwork: " + file + " cannot be written: " + e);
      return ExitCodes.BAD_INPUT;
    }
    if (ansible != null) {
      ansible.notes().forEach(Terminal::sayWrapped);
    }
    String option = file.equals(Path.of(GlobalOptions.HOSTS_YAML)) ? "" : " -i " + file;
    if (text.contains("<")) {
      Terminal.sayWrapped(
          "Wrote " + file + ". Replace the values that are marked <...>, then run:");
      Terminal.say("  groundwork validate" + option);
    } else {
      option += sudo().option();
      Terminal.sayWrapped(
          "Wrote " + file + (inspect ? ", with the reason for each choice" : "") + ". Next:");
      NextSteps.step("check" + option, "check that the machines are suitable");
      NextSteps.step("install" + option, "install and verify");
    }
    if (ansible != null && !inspect && !ansible.adoptArguments().isEmpty()) {
      Terminal.sayWrapped(
          "The file describes a new cluster. If Kafka already runs there, delete this file, and run:");
      Terminal.say("  " + adoptCommand(ansible));
    }
    return ExitCodes.DONE;
  }

  private List<String> roles() {
    return givenRoles.isEmpty() ? List.of("kafka", "kafka-controller") : givenRoles;
  }

  private StarterAnsible readAnsible(Path source, Path file) throws IOException {
    if (!hosts.isEmpty() || vagrant != null) {
      throw new InvalidInputException(
          "init --from", "it goes with neither hosts nor --vagrant", "Give only one of them.");
    }
    if (Files.exists(source) && Files.exists(file) && Files.isSameFile(source, file)) {
      throw new InvalidInputException(
          "init --from",
          "the new inventory would replace " + source,
          "Name another file: -i cluster.yaml");
    }
    return new StarterAnsible(new ComponentRegistry().schemas(), source, givenRoles);
  }

  /**
   * A template is still to be completed, and the folder of a Vagrantfile depends on the file's
   * place.
   */
  private void requireValid(String text, @Nullable StarterAnsible ansible) {
    if (text.contains("<") || vagrant != null) {
      return;
    }
    ComponentRegistry registry = new ComponentRegistry();
    LoadResult read = NamedHosts.load(text, registry.schemas());
    Inventory draft = read.draft();
    if (draft != null) {
      registry.components().values().forEach(each -> each.validate(draft, read.checks()));
    }
    if (read.hasErrors()) {
      throw new InvalidInputException(
          "no inventory was written",
          read.problems().stream()
              .filter(each -> each.severity() == Problem.Severity.ERROR)
              .map(each -> each.message() + (each.hint() == null ? "" : " (" + each.hint() + ")"))
              .distinct()
              .limit(5)
              .collect(Collectors.joining("; ")),
          (ansible == null ? "Change the hosts or --roles." : ansible.howToAssign())
              + (inspect ? "" : " --inspect finds the machines' addresses."));
    }
  }

  private String text(Path file, @Nullable StarterAnsible ansible) throws IOException {
    if (inspect) {
      return inspected(file, ansible);
    }
    if (key != null || knownHosts != null) {
      throw new InvalidInputException(
          "init",
          "--key and --known-hosts are for the login of --inspect",
          "Add --inspect, or leave them out.");
    }
    if (ansible != null) {
      return ansible.text(sudo(), archives);
    }
    if (vagrant != null) {
      return new StarterVagrant(new ComponentRegistry().schemas(), roles(), archives)
          .text(vagrant, hosts, file);
    }
    return hosts.isEmpty()
        ? new String(starter(), StandardCharsets.UTF_8)
        : StarterInventory.text(new ComponentRegistry().schemas(), hosts, roles(), archives);
  }

  private String inspected(Path file, @Nullable StarterAnsible ansible) throws IOException {
    if ((hosts.isEmpty() && ansible == null) || vagrant != null) {
      throw new InvalidInputException(
          "init --inspect",
          "it needs hosts, and does not go with --vagrant",
          "Name the machines: groundwork init --inspect root@10.0.0.11-13");
    }
    if (!force && Files.exists(file)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    List<ComponentSchema> schemas = new ComponentRegistry().schemas();
    InspectedInventory inventory =
        ansible == null
            ? new InspectedInventory(schemas, roles(), archives)
            : new InspectedInventory(schemas, ansible.roles(), archives)
                .withRoles(ansible.assigned());
    NamedHosts named =
        ansible == null
            ? NamedHosts.of("init", hosts, key, knownHosts)
            : ansible.named(key, knownHosts);
    Inventory logins = named.logins("init", sudo(), schemas);
    return inventory.text(
        named,
        sudo(),
        options.askSudoPassword ? SudoPasswordPrompt.ask(logins) : logins,
        adoptCommand(ansible));
  }

  private SudoPassword sudo() {
    return SudoPassword.of(options.askSudoPassword, System.getenv("SUDO_PASSWORD"));
  }

  private String adoptCommand(@Nullable StarterAnsible ansible) {
    return "groundwork adopt "
        + (ansible == null ? hosts : ansible.adoptArguments())
            .stream().map(ShellWords::word).collect(Collectors.joining(" "))
        + option("--key", key == null && ansible != null ? ansible.firstKey().orElse(null) : key)
        + option("--known-hosts", knownHosts)
        + option("--archives", archives.equals(Path.of(".")) ? null : archives)
        + option("-i", options.inventory)
        + sudo().option();
  }

  private static String option(String name, @Nullable Object value) {
    return value == null ? "" : " " + name + " " + ShellWords.word(value.toString());
  }

  /** Returns the comment that leads editors to the JSON Schema of this build. */
  private static String schemaLine(PortablePaths paths) {
    Path schema = Path.of(System.getProperty("groundwork.home", ""), "hosts.schema.json");
    String place = paths.relative(schema).orElse(schema.toUri().toString());
    return Files.exists(schema) ? "# yaml-language-server: $schema=" + place + "\n" : "";
  }

  private void write(Path file, String text) throws IOException {
    if (force) {
      Files.writeString(file, text);
    } else {
      Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }
  }

  /** Returns the text of the starter inventory. */
  static byte[] starter() throws IOException {
    try (InputStream in = InitCommand.class.getResourceAsStream("starter.yaml")) {
      if (in == null) {
        throw new IllegalStateException("starter.yaml is missing from the program");
      }
      return in.readAllBytes();
    }
  }
}
