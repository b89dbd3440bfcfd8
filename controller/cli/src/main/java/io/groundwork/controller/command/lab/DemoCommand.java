package io.groundwork.controller.command.lab;

import io.groundwork.controller.report.FailureException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code groundwork demo}: creates a lab of three hosts, and installs and verifies a cluster on it
 * with the install command. The lab keeps running. Messages of the demo itself are written to
 * stderr, so that stdout contains only the output of install.
 */
@Command(
    name = "demo",
    description = {
      "Creates a lab of three hosts, and installs Kafka on them.",
      "",
      "It verifies the cluster, and shows how to explore it."
    })
public final class DemoCommand implements Callable<Integer> {
  private static final String HOSTS = "3";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the lab (default: ${DEFAULT-VALUE}).")
  private String name = "lab";

  @Override
  public Integer call() throws IOException, InterruptedException {
    try {
      LabRequirements.mustHoldLabs();
      return demonstrate(LabScript.find());
    } catch (FailureException e) {
      words().println(e.getMessage());
      return e.failure().exitCode();
    }
  }

  private int demonstrate(LabScript lab) throws IOException, InterruptedException {
    long began = System.nanoTime();
    say("step 1 of 2: creating a lab of three hosts");
    int up = lab.run(List.of("up", HOSTS, "--name", name), System.err);
    if (up != 0) {
      say("the lab could not be created; gave up after " + since(began));
      return up;
    }
    say("the lab is ready after " + since(began));
    String inventory = LabScript.labs().resolve(name).resolve("hosts.yaml").toString();
    String named = name.equals("lab") ? "" : " --name " + name;
    say("step 2 of 2: groundwork install -i " + inventory);
    int exit = install(inventory);
    say((exit == 0 ? "installed and verified" : "install failed") + " after " + since(began));
    howToLook(inventory, named);
    return exit;
  }

  /** Runs the install command in this process, with the options that demo was given. */
  private int install(String inventory) {
    CommandLine program = spec.root().commandLine();
    List<String> arguments = new ArrayList<>(program.getParseResult().originalArgs());
    arguments.set(arguments.indexOf(spec.name()), "install");
    int named = arguments.indexOf("--name");
    if (named >= 0) {
      arguments.subList(named, named + 2).clear();
    }
    arguments.removeIf(argument -> argument.startsWith("--name="));
    arguments.addAll(List.of("-i", inventory));
    return program.execute(arguments.toArray(String[]::new));
  }

  private void howToLook(String inventory, String named) {
    PrintWriter words = words();
    words.println();
    words.println("The lab keeps running. To explore it:");
    words.println("  ./groundwork plan -i " + inventory);
    words.println("  ./groundwork verify -i " + inventory);
    words.println("  ./groundwork lab ssh" + named + " node1");
    words.println("To remove it:");
    words.println("  ./groundwork lab down" + named);
  }

  private void say(String text) {
    words().println("demo: " + text);
  }

  private PrintWriter words() {
    return spec.commandLine().getErr();
  }

  private static String since(long began) {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - began) / 1e9);
  }

  /** Checks whether this machine can run a lab. */
  public static final class LabRequirements {
    private LabRequirements() {}

    /**
     * Checks the requirements of the lab script: root, and apt-get, with which it installs its
     * other tools and fetches the packages of its hosts.
     *
     * @throws FailureException if one is missing
     */
    public static void mustHoldLabs() throws IOException {
      if (!Files.isExecutable(Path.of("/usr/bin/apt-get"))) {
        throw LabScript.unavailable(
            "labs are not supported on this machine",
            "there is no apt-get, which fetches the packages of the hosts",
            "Use Debian or Ubuntu; a virtual machine is sufficient.");
      }
      if (!Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"))) {
        throw LabScript.unavailable(
            "labs require root",
            "only root can create containers and network bridges",
            "Run the command with sudo.");
      }
    }
  }
}
