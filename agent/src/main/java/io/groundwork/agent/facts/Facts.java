package io.groundwork.agent.facts;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.node.NodeView.PathStatus.Kind;
import io.groundwork.agent.takeover.FormerMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a node, gathered once before planning. Immutable.
 *
 * @param hostname the host name of the machine
 * @param machineId content of /etc/machine-id; empty if there is none
 * @param os values of os-release: ID, VERSION_ID, PRETTY_NAME, and ID_LIKE if present
 * @param arch as printed by uname -m: x86_64, aarch64
 * @param kernel as printed by uname -r
 * @param systemdVersion version number of systemd; 0 if it does not run
 * @param cpus number of usable processors
 * @param memory memory and swap, in bytes
 * @param addresses all IP addresses of interfaces that are up, without loopback
 * @param mounts mounted file systems that are relevant for space: real ones and tmpfs
 * @param listeners listening sockets
 * @param traits the kind of system
 * @param answers to what was requested
 * @param clockMillis the clock of the node when the facts were gathered, in milliseconds since the
 *     epoch
 * @param former the members of clusters that are taken over from another installation, or have been
 */
public record Facts(
    String hostname,
    String machineId,
    Map<String, String> os,
    String arch,
    String kernel,
    @Json("systemd") int systemdVersion,
    int cpus,
    Memory memory,
    List<String> addresses,
    List<Mount> mounts,
    List<Listener> listeners,
    Traits traits,
    @Json(omitted = true) Map<FactRequest<?>, FactAnswer> answers,
    @Json(omitted = true) long clockMillis,
    @Json(omitted = true) List<FormerMember> former) {

  /** The facts of a node that was not reached. Every look-up finds nothing. */
  public static final Facts NONE =
      new Facts(
          "",
          "",
          Map.of(),
          "",
          "",
          0,
          0,
          new Memory(0, 0, 0),
          List.of(),
          List.of(),
          List.of(),
          Traits.NONE,
          Map.of(),
          0,
          List.of());

  /** Returns the same facts with another answer to one request. */
  public Facts with(FactRequest<?> request, FactAnswer answer) {
    Map<FactRequest<?>, FactAnswer> others = new HashMap<>(answers);
    others.put(request, answer);
    return with(listeners, others, former);
  }

  /** Returns the same facts with other sockets, answers and former members. */
  public Facts with(
      List<Listener> sockets, Map<FactRequest<?>, FactAnswer> others, List<FormerMember> members) {
    return new Facts(
        hostname,
        machineId,
        os,
        arch,
        kernel,
        systemdVersion,
        cpus,
        memory,
        addresses,
        mounts,
        sockets,
        traits,
        others,
        clockMillis,
        members);
  }

  /** Returns the answer to any request, for callers that expect some not to have been made. */
  public FactAnswer answer(FactRequest<?> request) {
    return answers.getOrDefault(request, new FactAnswer.NotRequested());
  }

  /**
   * Returns what the node has found; empty if it is absent, or among the {@link #unreadable}.
   *
   * @throws IllegalStateException if it was not requested, as do all look-ups but {@link #answer}
   */
  @SuppressWarnings("unchecked")
  public <A> Optional<A> find(FactRequest<A> request) {
    return requested(request) instanceof Fact found ? Optional.of((A) found) : Optional.empty();
  }

  public Optional<String> text(FactRequest.OfText request) {
    return requested(request).optionalText();
  }

  /** Returns what a {@link PathState} has found; null if there is nothing. */
  public @Nullable FileFact file(String path) {
    return requested(new PathState(path)).file();
  }

  /** Returns the text of a {@link PathState}; empty also if the file is too large for one. */
  public Optional<String> smallText(String path) {
    return requested(new PathState(path)).optionalText();
  }

  /** Returns the answers to all {@link FileLines} of a file; none if it does not exist. */
  public List<String> lines(String path) {
    List<FileLines> requests =
        answers.keySet().stream()
            .filter(each -> each instanceof FileLines lines && lines.path().equals(path))
            .map(FileLines.class::cast)
            .toList();
    List<FileLines> needed = requests.isEmpty() ? List.of(FileLines.all(path)) : requests;
    return needed.stream().flatMap(each -> text(each).stream()).toList();
  }

  public boolean hasLine(FileLines request) {
    return text(request).filter(text -> text.startsWith(request.beginning())).isPresent();
  }

  public boolean exists(String path) {
    return file(path) != null;
  }

  private FactAnswer requested(FactRequest<?> request) {
    FactAnswer answer = answer(request);
    if (answer instanceof FactAnswer.NotRequested && !arch.isEmpty()) {

      throw new IllegalStateException(request + " was not requested of " + hostname);
    }
    return answer;
  }

  /**
   * Returns the requested paths that could not be read, sorted. Only repairs, and runs that show or
   * stop services, get facts with any.
   */
  public List<UnreadablePath> unreadable() {
    Map<String, UnreadablePath> all = new TreeMap<>();
    answers.forEach((request, answer) -> {
      if (answer instanceof UnreadablePath path) {
        all.put(path.path(), path);
      } else if (answer instanceof FactAnswer.TooLarge
          && request instanceof FactRequest.OfPath<?> file
          && request instanceof FactRequest.OfText) {
        all.put(file.path(), UnreadablePath.tooLarge(file.path()));
      }
    });
    return List.copyOf(all.values());
  }

  /** Checks whether a process of the unit listens on a port. */
  public boolean isListening(String unit) {
    return listeners.stream().anyMatch(each -> each.unit().equals(unit));
  }

  /** Returns the process of a unit if it was found to hang; else null. */
  public @Nullable HungProcess hung(String unit) {
    return answer(new FactRequest.Hang(unit)) instanceof HungProcess hung ? hung : null;
  }

  /** Returns the facts with a hung unit, which is as good as stopped: its sockets do not count. */
  public Facts withHung(String unit, HungProcess hung) {
    return with(
            listeners.stream().filter(each -> !each.unit().equals(unit)).toList(), answers, former)
        .with(new FactRequest.Hang(unit), hung);
  }

  /** Checks whether a directory, or something that was requested in it, cannot be read. */
  public boolean isUnreadable(String directory) {
    return unreadable().stream().anyMatch(each -> each.isIn(directory));
  }

  /** Returns what the block devices hold. */
  public List<DiskContent> diskContents() {
    return find(new FactRequest.DiskContents()).orElseThrow().contents();
  }

  /** Returns the member whose place a unit takes or has taken; null if there is none. */
  public @Nullable FormerMember former(String unit) {
    return former.stream().filter(member -> member.unit().equals(unit)).findFirst().orElse(null);
  }

  /** Returns the same only while its take-over is not complete. */
  public @Nullable FormerMember pendingTakeover(String unit) {
    FormerMember member = former(unit);
    return member != null && member.isPending() ? member : null;
  }

  /** Memory in bytes. */
  public record Memory(long total, long available, long swapTotal) {}

  /**
   * A mounted file system. Sizes are in bytes, and -1 for network file systems, which are not
   * queried.
   *
   * @param freeInodes -1 if they were not counted
   */
  public record Mount(
      String path,
      String type,
      String source,
      List<String> options,
      long free,
      long size,
      long freeInodes) {}

  /**
   * A listening socket.
   *
   * @param address the bound address; empty for all addresses
   * @param pid 0 if unknown
   * @param process name of the process; empty if unknown
   * @param unit the systemd unit of the process; empty if there is none
   */
  public record Listener(String address, int port, int pid, String process, String unit) {}

  /**
   * A file, directory or link that exists.
   *
   * @param entries names in a directory (at most 100), otherwise empty
   * @param writable whether root can write it; in containers, many settings are read-only
   */
  public record FileFact(
      Kind kind, int uid, int gid, String owner, List<String> entries, boolean writable)
      implements Fact {
    @Override
    public FileFact file() {
      return this;
    }

    public boolean isDirectory() {
      return kind == Kind.DIRECTORY;
    }

    /** Ignores lost+found, which every new file system has. */
    public boolean hasEntries() {
      return entries.stream().anyMatch(name -> !name.equals("lost+found"));
    }

    public boolean isLink() {
      return kind == Kind.LINK;
    }
  }

  /**
   * The kind of system, as far as it matters for components.
   *
   * @param packageManager the package manager: apt, dnf or yum; empty if there is none of them
   * @param selinux enforcing, permissive or disabled
   * @param container type of the container according to systemd (systemd-nspawn, docker, lxc);
   *     empty for physical and virtual machines
   * @param isFirewalldRunning whether firewalld runs
   * @param modules sorted names of the loaded kernel modules, and of the built-in ones in
   *     /sys/module
   * @param fileSystems file system types that the kernel can mount now, from /proc/filesystems
   * @param hasKernelModules whether /lib/modules has the modules of this kernel, so that more can
   *     be loaded
   * @param swaps active swap devices and files
   */
  public record Traits(
      @Json("packages") String packageManager,
      String selinux,
      String container,
      @Json("firewalld") boolean isFirewalldRunning,
      List<String> modules,
      List<String> fileSystems,
      @Json("module_tree") boolean hasKernelModules,
      List<String> swaps) {

    /** The traits of an unknown system. */
    public static final Traits NONE =
        new Traits("", "disabled", "", false, List.of(), List.of(), false, List.of());

    public Traits {
      modules = List.copyOf(modules);
      fileSystems = List.copyOf(fileSystems);
      swaps = List.copyOf(swaps);
    }
  }
}
