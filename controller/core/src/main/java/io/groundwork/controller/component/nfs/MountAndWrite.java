package io.groundwork.controller.component.nfs;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryTarget;
import io.groundwork.agent.resource.system.ClientAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes when a client can mount the export, and can write and read as root and as the owner in the
 * way that the options allow. Removes its test files.
 *
 * @param mountPath the export's path for clients
 * @param version of NFS; null for the highest that both know
 */
record MountAndWrite(
    NfsRoute route, ExportSetting export, String mountPath, @Nullable Integer version)
    implements NfsGate, TrialGate {
  /**
   * A server that restarted while clients had files open lets others write only after 90 s (grace
   * period). A third of the time is reserved for unmounting.
   */
  private static final int ROUND_TRIP_MILLIS = 180_000;

  private static final int SERVER_MILLIS = 30_000;

  /** The default anonymous user. It also stands in for an owner who is root. */
  private static final int NOBODY = 65534;

  @Override
  public String path() {
    return export.path();
  }

  @Override
  public String name() {
    return route.client().name()
        + " mounts "
        + route.server().name()
        + ":"
        + path()
        + (version == null ? "" : " with version " + version);
  }

  @Override
  public Duration timeout() {
    return Duration.ofSeconds(150);
  }

  @Override
  public Verdict attempt(NodeTrials nodeTrials) {
    QueryTarget server = query -> nodeTrials.send(route.server().name(), query);
    List<String> options =
        ExportOptions.ofPlainMount(route.options(export, new ClientAddresses(server)));
    if (options.isEmpty()) {
      return new Verdict.Pass("not mounted: it needs Kerberos or TLS, or refers to another server");
    }
    // The facts are older than the directory and its owner.
    return Verdict.of(
        server.ask(new NodeQuery.Output(List.of("ls", "-ldnL", path()), SERVER_MILLIS)),
        listed -> mount(nodeTrials, Squash.of(options), Owner.parse(listed.text())));
  }

  private Verdict mount(NodeTrials nodeTrials, Squash squash, Owner owner) {
    return Verdict.of(
        nodeTrials.attempt(
            route.client().name(),
            new NodeQuery.NfsRoundTrip(
                route.serverAddress(),
                mountPath,
                version,
                owner.uid(),
                owner.gid(),
                squash.writable(),
                ROUND_TRIP_MILLIS)),
        found ->
            squash.writable()
                ? evaluate(nodeTrials, found, squash, owner)
                : new Verdict.Pass("mounted over " + found.type() + "; read-only"));
  }

  private Verdict evaluate(
      NodeQueries nodeQueries, HostAnswer.NfsAccess found, Squash squash, Owner owner) {
    String proof =
        "over "
            + found.type()
            + ": "
            + describe("root", found.root())
            + "; "
            + describe("uid " + owner.uid(), found.user());
    List<SystemError> errors =
        Stream.of(found.root(), found.user()).map(SystemError::ofText).toList();
    if (errors.stream().anyMatch(SystemError::isDeadFileSystem)) {
      return new Verdict.NotYet(proof);
    }
    String why = squash.contradiction(found.root(), found.user(), owner.uid());
    if (!why.isEmpty()) {
      return new Verdict.Never(
          why
              + ": check the server's file system, and which line of 'exportfs -v' matches the client");
    }
    if (Squash.isUid(found.root()) || Squash.isUid(found.user())) {
      return new Verdict.Pass(proof);
    }
    String refused = "neither root nor uid " + owner.uid() + " can write (" + found.user() + "): ";
    if (errors.contains(SystemError.READ_ONLY) || errors.contains(SystemError.NO_SPACE)) {
      return new Verdict.Never(refused + "check the file system of " + path() + " on the server");
    }
    if (owner.hasAcl() || ExportPath.isSharedWithSystem(path())) {
      return new Verdict.Pass(proof + "; other users were not tested");
    }
    return Verdict.of(
        nodeQueries.ask(route.server().name(), writableSubdirectory(squash)),
        below ->
            below.text().isBlank()
                ? new Verdict.Never(
                    refused
                        + (squash.all()
                            ? "all_squash makes every user uid "
                                + squash.anonymous()
                                + ", so set anonuid to the directory's owner"
                            : "set owner and mode of the export so that its users can write"))
                : new Verdict.Pass(
                    proof + "; the permissions let users write in " + below.text().strip()));
  }

  /** Finds one by its permissions, so that no test file is written into a user's own directory. */
  private NodeQuery.Output writableSubdirectory(Squash squash) {
    String writable =
        squash.all()
            ? "-uid " + squash.anonymous() + " -perm -200 -o -perm -002"
            : "! -uid 0 -perm -200 -o -perm /022";
    List<String> command = new ArrayList<>(List.of("find", "-H", path()));
    command.addAll(
        List.of(
            ("-mindepth 1 -maxdepth 4 -type d ( " + writable + " ) -print -quit").split(" ", -1)));
    return new NodeQuery.Output(command, SERVER_MILLIS);
  }

  /** The ids for the test besides root's, from a line of {@code ls -ln}. */
  private record Owner(int uid, int gid, boolean hasAcl) {
    static Owner parse(String line) {
      String[] words = line.split(" +", -1);
      return new Owner(id(words[2]), id(words[3]), words[0].endsWith("+"));
    }

    private static int id(String number) {
      long id = Long.parseLong(number);
      return id == 0 || id > Integer.MAX_VALUE ? NOBODY : (int) id;
    }
  }

  private static String describe(String who, String result) {
    return Squash.isUid(result)
        ? who + " wrote and read a file as uid " + result
        : who + " cannot write (" + result + ")";
  }

  /**
   * Describes how the server maps a client's users.
   *
   * @param writable whether the export is writable
   * @param root whether root is mapped to the anonymous user
   * @param all whether all users are
   * @param anonymous the anonymous user's uid
   */
  private record Squash(boolean writable, boolean root, boolean all, long anonymous) {
    /** Reads the mapping from the options of an export, with the defaults of exports(5). */
    static Squash of(List<String> options) {
      boolean all = options.contains("all_squash");
      long anonymous =
          options.stream()
              .filter(o -> o.startsWith("anonuid="))
              .mapToLong(o -> Long.parseLong(o.substring("anonuid=".length())) & 0xffffffffL)
              .findFirst()
              .orElse(NOBODY);
      return new Squash(
          options.contains("rw"), all || !options.contains("no_root_squash"), all, anonymous);
    }

    /**
     * Describes how a test contradicts the options; empty if it does not.
     *
     * @param asRoot the uid of the file that root wrote, or why it could not write
     * @param asUser the same for the other user
     */
    String contradiction(String asRoot, String asUser, int uid) {
      if (isUid(asRoot)) {
        long expected = root ? anonymous : 0;
        if (Long.parseLong(asRoot) != expected) {
          return "files written by root belong to uid " + asRoot + ", not to uid " + expected;
        }
      } else if (!root) {
        return "root is not squashed, but cannot write: " + asRoot;
      }
      long expected = all ? anonymous : uid;
      if (isUid(asUser) && Long.parseLong(asUser) != expected) {
        return "files written by uid "
            + uid
            + " belong to uid "
            + asUser
            + ", not to uid "
            + expected;
      }
      return "";
    }

    static boolean isUid(String text) {
      return text.matches("[0-9]{1,10}");
    }
  }
}
