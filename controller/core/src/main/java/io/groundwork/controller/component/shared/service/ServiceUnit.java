package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.diagnosis.StartedFiles;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.Templates;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a systemd unit that runs a service as its own user. It refers to versioned paths only,
 * so the text of the unit determines what runs. Works from systemd 219 (CentOS 7) on.
 *
 * @param serviceName the name of the unit without the extension, also used in the journal
 * @param user the user's name, also that of its group
 * @param after further units to start after, each preceded by a space
 * @param javaHome the versioned directory of the JDK; empty if the service is not a Java program
 * @param marker environment value that identifies everything the process was started from
 * @param tmp the directory for Java's temporary files, on a file system that allows executables;
 *     empty for other programs
 * @param mounts lines of the [Unit] section that name the disks: {@link LogFile#mountLines}
 * @param files limit of open files
 * @param arguments the arguments of java, or the complete command of another program
 * @param inputs the files that the process reads at its start, besides the unit file
 * @param sandbox lines that restrict what the process can do: {@link UnitSandbox}
 * @param preparation further lines of the [Service] section, before ExecStart
 * @param stopSeconds seconds that the process has to stop before it is killed
 */
public record ServiceUnit(
    String serviceName,
    String description,
    String documentation,
    String user,
    String after,
    String javaHome,
    String marker,
    String tmp,
    List<String> mounts,
    int files,
    List<String> arguments,
    List<String> inputs,
    List<String> sandbox,
    List<String> preparation,
    int stopSeconds) {

  private static final String MARKER = "GROUNDWORK_UNIT";

  /**
   * Creates the unit of a program that needs neither Java nor files of its own.
   *
   * @param digests of the archives that it runs from
   */
  public static ServiceUnit ofProgram(
      String user,
      String description,
      String documentation,
      List<String> command,
      List<String> sandbox,
      List<String> digests) {
    return new ServiceUnit(
            user,
            description,
            documentation,
            user,
            "",
            "",
            "",
            "",
            List.of(),
            1024,
            command,
            List.of(),
            sandbox,
            List.of(),
            30)
        .marked(digests);
  }

  /**
   * Returns an argument as systemd needs it in a command line: in quotes if it has other than plain
   * characters, so that systemd neither splits nor expands it.
   */
  public static String quoted(String argument) {
    return argument.matches("[\\w./:=,@+-]+")
        ? argument
        : '"'
            + argument
                .replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("%", "%%")
                .replace("$", "$$")
            + '"';
  }

  public String name() {
    return serviceName + ".service";
  }

  public String path() {
    return path(name());
  }

  /** Returns the directory to which each start copies the files that the process reads. */
  public String record() {
    return record(name());
  }

  public static String path(String unit) {
    return "/etc/systemd/system/" + unit;
  }

  /** Returns the link that exists while a unit starts at boot. */
  public static String enabledLink(String unit) {
    return "/etc/systemd/system/multi-user.target.wants/" + unit;
  }

  /** Returns the directory with the copies that the last start of a unit has made. */
  public static String record(String unit) {
    return RecordStore.started(unit);
  }

  /** Returns the unit file and the inputs, separated by spaces for a command line. */
  public String inputList() {
    return String.join(" ", all());
  }

  /** Returns the lines about disks, each preceded by a line break. */
  public String mountLines() {
    return lines(mounts);
  }

  /** Returns the sandbox lines, each preceded by a line break. */
  public String sandboxLines() {
    return lines(sandbox);
  }

  /** Returns the preparation lines, each preceded by a line break. */
  public String preparationLines() {
    return lines(preparation);
  }

  private static String lines(List<String> lines) {
    return lines.stream().map(line -> "\n" + line).collect(Collectors.joining());
  }

  public boolean isJava() {
    return !javaHome.isEmpty();
  }

  /** Returns the command that systemd starts. */
  public String commandLine() {
    return (isJava() ? javaHome + "/bin/java " : "") + String.join(" ", arguments);
  }

  /**
   * Returns the same unit with a marker that changes when its text or any of the digests changes.
   *
   * @param digests of the archives that it runs from, because an archive that was replaced under
   *     the same path requires a restart, too
   */
  public ServiceUnit marked(List<String> digests) {
    String text = with("").content() + String.join("\n", digests);
    return with(HexDigest.sha256(text.getBytes(StandardCharsets.UTF_8)).substring(0, 32));
  }

  /** Returns the resource for the unit file. */
  public Unit unit() {
    return new Unit(name(), content());
  }

  /** Returns the resource for the running service, which needs no restart for the given files. */
  public Service service(List<String> setAtRunTime) {
    List<String> readOnce =
        all().stream()
            .filter(path -> !StartedFiles.isReloaded(path) && !setAtRunTime.contains(path))
            .toList();
    return new Service(name(), readOnce, record(), MARKER + "=" + marker);
  }

  private String content() {
    return Templates.render("unit/unit.service", this);
  }

  private List<String> all() {
    return Stream.concat(Stream.of(path()), inputs.stream()).toList();
  }

  private ServiceUnit with(String mark) {
    return new ServiceUnit(
        serviceName,
        description,
        documentation,
        user,
        after,
        javaHome,
        mark,
        tmp,
        mounts,
        files,
        arguments,
        inputs,
        sandbox,
        preparation,
        stopSeconds);
  }
}
