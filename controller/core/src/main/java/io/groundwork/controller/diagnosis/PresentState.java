package io.groundwork.controller.diagnosis;

import io.groundwork.agent.diagnosis.Sign;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks a host whether a cause from its log still holds. A question without a clear answer
 * contradicts nothing.
 *
 * @param host answers the queries
 * @param signs what the diagnosis has seen
 * @param directories the service's data directories, and its logging.directory
 * @param user the service's user; null if it is unknown
 */
public record PresentState(
    QueryTarget host, List<Sign> signs, List<String> directories, @Nullable String user) {

  private static final int QUERY_MILLIS = 5000;

  /** A file system has room with this many bytes, or a twentieth of its size if that is less. */
  private static final long ROOM = 64L << 20;

  private static final long INODES = 100;

  /** Where a service writes besides its data directories. */
  private static final List<String> USUAL = List.of("/var/lib", "/var/log", "/var/cache", "/tmp");

  /** What a unit may keep its service from writing, and from seeing, whatever the host allows. */
  private static final List<String> LOCKED = List.of("/usr", "/boot", "/efi", "/etc");

  private static final List<String> HIDDEN = List.of("/home", "/root", "/run/user");

  private static final Pattern PATH = Pattern.compile("(?<=\\s)/[^\\s:(),]+");
  private static final Pattern ADDRESS = Pattern.compile("(?:.*/)?\\[?([^\\[\\]]+)]?:([0-9]{1,5})");

  /** Returns the state of a service whose host is asked nothing more. */
  public static PresentState unasked(List<Sign> signs) {
    return new PresentState(query -> new Answer.Failure("not asked", true), signs, List.of(), null);
  }

  /** Returns what the host shows in place of the symptom of a cause; empty if it may hold. */
  Optional<String> contradiction(RecognizedCause cause) {
    if (cause.symptom() == null) {
      return Optional.empty();
    }
    String subject = cause.subject();
    return switch (cause.symptom()) {
      case FULL -> room(cause.line());
      case READ_ONLY ->
          diskOf(subject)
              .filter(disk -> disk.isWritable() && !isSandboxed(subject, LOCKED))
              .map(disk -> disk.mountPoint() + " is writable now");
      case DENIED ->
          when(
              user != null
                  && !isSandboxed(subject, HIDDEN)
                  && succeeds(
                      "runuser", "-u", user, "--", "test", "-r", subject, "-a", "-w", subject),
              "the user " + user + " can read and write " + subject + " now");
      case LISTENING -> {
        String port = subject.substring(subject.lastIndexOf(':') + 1);
        yield when(
            signs.stream()
                .anyMatch(sign ->
                    sign.kind() == Sign.Kind.PORT_CLOSED && sign.values().containsValue(port)),
            "no process listens on port " + port + " now");
      }
      case UNRESOLVED ->
          when(succeeds("getent", "ahosts", "--", subject), subject + " can be resolved now");
      case SILENT -> when(accepts(subject), subject + " accepts connections now");
    };
  }

  /** The host is asked outside the unit. That has no restriction which would affect its data. */
  private boolean isSandboxed(String path, List<String> restricted) {
    return isAmong(path, restricted)
        && directories.stream().noneMatch(directory -> isAmong(directory, restricted));
  }

  private static boolean isAmong(String path, List<String> parents) {
    return parents.stream().anyMatch(parent -> (path + "/").startsWith(parent + "/"));
  }

  private static Optional<String> when(boolean isTrue, String text) {
    return isTrue ? Optional.of(text) : Optional.empty();
  }

  /** Looks at the file system of the path in the message, else at all that the service uses. */
  private Optional<String> room(String message) {
    Matcher path = PATH.matcher(message);
    List<Answer.Disk> disks =
        path.find()
            ? diskOf(path.group()).stream().toList()
            : disks(Stream.concat(directories.stream(), USUAL.stream()).toList());
    return when(
        !disks.isEmpty() && disks.stream().allMatch(PresentState::hasRoom),
        "the disks have room now");
  }

  private static boolean hasRoom(Answer.Disk disk) {
    return disk.free() > Math.min(ROOM, (disk.used() + disk.free()) / 20)
        && (disk.inodes() == 0 || disk.freeInodes() >= INODES);
  }

  /** A file that could not be created is measured by the nearest directory above it. */
  private Optional<Answer.Disk> diskOf(String path) {
    List<String> upwards = new ArrayList<>();
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      upwards.add(path.substring(0, end));
    }
    return disks(upwards).stream().findFirst();
  }

  private List<Answer.Disk> disks(List<String> paths) {
    return host.ask(new NodeQuery.DiskUsage(paths, QUERY_MILLIS))
        .mapOrElse(Answer.Disks::disks, List.of());
  }

  private boolean succeeds(String... command) {
    return host.ask(new NodeQuery.ExitCode(List.of(command), QUERY_MILLIS))
        .matches(exit -> exit.value() == 0);
  }

  private boolean accepts(String address) {
    Matcher parts = ADDRESS.matcher(address);
    return parts.matches()
        && host.ask(
                new NodeQuery.Connect(
                    parts.group(1), Integer.parseInt(parts.group(2)), QUERY_MILLIS))
            .isAnswered();
  }
}
