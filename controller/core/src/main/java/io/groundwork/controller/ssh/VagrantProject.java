package io.groundwork.controller.ssh;

import io.groundwork.controller.local.LocalProgram;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.NodeText;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.session.SessionException.NoAnswerException;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The machines of a Vagrantfile. Vagrant needs seconds for an answer, so it is asked for all
 * machines at once, and again only if one has changed or cannot be reached.
 */
public final class VagrantProject {
  private static final int LIMIT_SECONDS = 300;

  /** Hosts that fail together share one question. */
  private static final Duration PAUSE_BETWEEN_QUESTIONS = Duration.ofSeconds(20);

  private final Path folder;
  private final String program;
  private Instant asked = Instant.MIN;

  public VagrantProject(Path folder) {
    this(folder, "vagrant");
  }

  VagrantProject(Path folder, String program) {
    this.folder = folder.toAbsolutePath().normalize();
    this.program = program;
  }

  /** Asks Vagrant for its running machines, in the order of the Vagrantfile. */
  public synchronized List<VagrantMachine> askRunning() throws IOException {
    Map<String, VagrantMachine> created = created();
    Map<String, String> states = ask("state", List.of("status"));
    List<String> command = new ArrayList<>(List.of("ssh-config"));
    // ssh-config fails at the first machine that does not run.
    states.keySet().stream()
        .filter(name -> "running".equals(states.get(name)))
        .forEach(command::add);
    Map<String, String> logins = command.size() == 1 ? Map.of() : ask("ssh-config", command);
    for (VagrantMachine machine : created.values()) {
      String login = logins.get(machine.name());
      if (login == null) {
        Files.deleteIfExists(machine.sshConfig());
      } else {
        machine.storeSshConfig(login);
      }
    }
    asked = Instant.now();
    return logins.keySet().stream().filter(created::containsKey).map(created::get).toList();
  }

  /**
   * Returns the output of {@code uname -m} and {@code ip address} on a running machine, "cgroup 1"
   * if it has those control groups, and "firewalld" if that runs.
   */
  public static String describe(VagrantMachine machine) throws IOException {
    String ip =
        "uname -m; test -e /sys/fs/cgroup/cgroup.controllers || echo cgroup 1;"
            + " systemctl -q is-active firewalld 2>/dev/null && echo firewalld;"
            + " env PATH=/usr/sbin:/sbin:/usr/bin:/bin ip -o -4 address show scope global";
    String config = machine.sshConfig().toString();
    ProcessBuilder ssh =
        new ProcessBuilder(
            "ssh", "-F", config, "-oBatchMode=yes", "-oLogLevel=ERROR", "--", machine.name(), ip);
    return LocalProgram.run(ssh, LIMIT_SECONDS).outOrThrow();
  }

  /**
   * Returns the machine of a host, without asking Vagrant.
   *
   * @throws NoAnswerException if it has not been created
   */
  VagrantMachine machine(String host) {
    try {
      return created().values().stream()
          .filter(machine -> machine.hostName().equals(host))
          .findFirst()
          .orElseThrow(() ->
              new NoAnswerException(
                  host,
                  "not created",
                  "Vagrant has created no machine of this name in " + folder,
                  "Run 'vagrant up' there. The host must have a name that 'vagrant status' lists."));
    } catch (IOException e) {
      throw failed(host, e);
    }
  }

  /**
   * Returns the machine of a host, with a current login.
   *
   * @throws NoAnswerException if it does not run
   */
  synchronized VagrantMachine running(String host) {
    VagrantMachine machine = machine(host);
    try {
      if (!machine.hasCurrentSshConfig() && (Files.exists(machine.sshConfig()) || mayAskAgain())) {
        askRunning();
      }
    } catch (IOException e) {
      throw failed(host, e);
    }
    if (!Files.exists(machine.sshConfig())) {
      throw new NoAnswerException(
          host,
          "not running",
          "Vagrant does not list this machine as running",
          "Run 'vagrant up " + machine.name() + "' in " + folder + ".");
    }
    return machine;
  }

  /** Asks Vagrant again: neither a halt nor another port after a resume shows in its files. */
  synchronized void refresh(String host) {
    machine(host); // A destroyed machine needs no question.
    try {
      if (mayAskAgain()) {
        askRunning();
      }
    } catch (IOException e) {
      throw failed(host, e);
    }
  }

  private boolean mayAskAgain() {
    return asked.plus(PAUSE_BETWEEN_QUESTIONS).isBefore(Instant.now());
  }

  SessionException failed(String host, IOException e) {
    return new SessionException(
        host,
        "Vagrant failed",
        String.valueOf(e.getMessage()),
        "Check that 'vagrant ssh-config' works in " + folder + ".");
  }

  private Map<String, VagrantMachine> created() throws IOException {
    Map<String, String> environment = System.getenv();
    Path vagrantfile =
        folder.resolve(environment.getOrDefault("VAGRANT_VAGRANTFILE", "Vagrantfile"));
    if (!Files.exists(vagrantfile) && !Files.exists(folder.resolve("vagrantfile"))) {
      throw new InvalidInputException(
          "no Vagrantfile",
          vagrantfile + " does not exist",
          "Give the folder of the Vagrantfile, in ssh.vagrant or after init --vagrant.");
    }
    Path all =
        folder
            .resolve(environment.getOrDefault("VAGRANT_DOTFILE_PATH", ".vagrant"))
            .resolve("machines");
    Map<String, VagrantMachine> machines = new LinkedHashMap<>();
    if (!Files.isDirectory(all)) {
      return machines;
    }
    try (Stream<Path> directories = Files.walk(all, 2, FileVisitOption.FOLLOW_LINKS)) {
      for (Path each : directories.filter(d -> Files.isRegularFile(d.resolve("id"))).toList()) {
        String name = all.relativize(each).getName(0).toString();
        String id = Files.readString(each.resolve("id")).strip();
        machines.put(name, new VagrantMachine(name, id, each, vagrantfile));
      }
    }
    return machines;
  }

  /** Returns the data of one type by machine, from Vagrant's lines TIME,MACHINE,TYPE,DATA. */
  private Map<String, String> ask(String type, List<String> arguments) throws IOException {
    ProcessBuilder vagrant = new ProcessBuilder(program).directory(folder.toFile());
    vagrant.command().addAll(arguments);
    vagrant.command().add("--machine-readable");
    vagrant.environment().put("VAGRANT_CWD", folder.toString());
    vagrant.environment().put("VAGRANT_CHECKPOINT_DISABLE", "1");
    LocalProgram.Exited exited = LocalProgram.run(vagrant, LIMIT_SECONDS);
    String error = parse(exited.out(), "error-exit").get("");
    if (error != null) {
      // The name of the error's class comes first.
      throw new IOException(NodeText.clean(error.substring(error.indexOf(',') + 1)));
    }
    return parse(exited.outOrThrow(), type);
  }

  private static Map<String, String> parse(String output, String type) {
    Map<String, String> data = new LinkedHashMap<>();
    for (String line : output.lines().toList()) {
      String[] fields = line.split(",", 4);
      if (fields.length == 4 && fields[2].equals(type)) {
        data.put(fields[1], fields[3].replace("%!(VAGRANT_COMMA)", ",").replace("\\n", "\n"));
      }
    }
    return data;
  }
}
