package io.groundwork.controller.component.nfs;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.nfs.NfsHosts.NfsKernelSupport;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the gates for each client of each server. A server can be its own client. */
final class NfsGates {
  private final PlanContext planContext;

  NfsGates(PlanContext planContext) {
    this.planContext = planContext;
  }

  List<Gate> all() {
    List<Gate> gates = new ArrayList<>();
    for (Host server : planContext.hostsWith(NfsHosts.NAME)) {
      if (NfsHosts.exports(server).isEmpty()
          || !NfsKernelSupport.serves(server, planContext.facts(server))) {
        continue;
      }
      List<Host> clients = clients(server);
      List<Host> askers = clients.isEmpty() ? List.of(server) : clients;
      askers.forEach(c -> gates.add(new NfsPortOpen(server, c)));
      for (ExportSetting export : NfsHosts.exports(server)) {
        clients.stream()
            .filter(c -> !NfsHosts.options(export, c).isEmpty())
            .filter(c -> NfsKernelSupport.mounts(c, planContext.facts(c)))
            .forEach(c -> gates.addAll(MountAndWrite.of(server, export, c)));
      }
    }
    return gates;
  }

  private List<Host> clients(Host server) {
    return planContext.hostsWith(NfsHosts.NAME).stream()
        .filter(
            h -> NfsHosts.exports(server).stream().anyMatch(e -> !NfsHosts.options(e, h).isEmpty()))
        .toList();
  }

  /** Passes when a client can connect to the server's TCP ports. */
  private record NfsPortOpen(Host server, Host client) implements NfsGate {
    private static final int CONNECT_MILLIS = 5_000;

    @Override
    public String name() {
      return server.name() + " answers " + client.name();
    }

    @Override
    public Duration timeout() {
      return Duration.ofSeconds(60);
    }

    @Override
    public String path() {
      return "/var/lib/nfs";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      List<RequiredPort> ports =
          NfsVersions.serverPorts(server).stream().filter(p -> p.protocol().equals("tcp")).toList();
      for (RequiredPort port : ports) {
        QueryResult<Answer.Text> result =
            nodeQueries.ask(
                client.name(),
                new NodeQuery.Connect(server.address(), port.first(), CONNECT_MILLIS));
        if (!result.isAnswered()) {
          Verdict closed = Verdict.closed(result);
          return port.first() == NfsVersions.LOCKD
              ? new Verdict.NotYet(
                  closed.why()
                      + "; lockd keeps its former port while "
                      + server.name()
                      + " itself mounts anything with version 3: unmount that and restart "
                      + NfsHosts.UNIT
                      + ", or reboot")
              : closed;
        }
      }
      return new Verdict.Pass(
          IpAddresses.endpoint(server.address(), NfsHosts.PORT)
              + " answers"
              + (ports.size() > 1 ? ", and so do the ports of version 3" : ""));
    }
  }

  /**
   * Passes when a client can mount the export, and can write and read as root and as another user
   * in the way that the options allow. Removes its test files.
   *
   * @param version of NFS; null for the highest that both know
   */
  private record MountAndWrite(
      Host server,
      String path,
      Host client,
      Squash squash,
      int uid,
      int gid,
      @Nullable Integer version)
      implements NfsGate, TrialGate {
    /**
     * A server that restarted while clients had files open lets others write only after 90 s (grace
     * period). A third of the time is reserved for unmounting.
     */
    private static final int ROUND_TRIP_MILLIS = 180_000;

    /**
     * The user for the test besides root, if the inventory has no numeric owner: nobody, which has
     * this uid on all systems.
     */
    private static final int NOBODY = 65534;

    /** Returns a gate for each version that the inventory asks for. */
    static List<MountAndWrite> of(Host server, ExportSetting export, Host client) {
      Squash squash = Squash.of(NfsHosts.options(export, client));
      Function<@Nullable Integer, MountAndWrite> gate =
          version ->
              new MountAndWrite(
                  server,
                  export.path(),
                  client,
                  squash,
                  number(export.owner()),
                  number(export.group()),
                  version);
      List<Integer> versions = NfsVersions.of(server);
      return versions.isEmpty() ? List.of(gate.apply(null)) : versions.stream().map(gate).toList();
    }

    private static int number(@Nullable String name) {
      boolean named = name == null || !name.matches("[1-9][0-9]{0,8}");
      return named ? NOBODY : Integer.parseInt(name);
    }

    @Override
    public String name() {
      return client.name()
          + " mounts "
          + server.name()
          + ":"
          + path
          + (version == null ? "" : " with version " + version);
    }

    @Override
    public Duration timeout() {
      return Duration.ofSeconds(150);
    }

    @Override
    public Verdict attempt(NodeTrials nodeTrials) {
      return Verdict.of(
          nodeTrials.attempt(
              client.name(),
              new NodeQuery.NfsRoundTrip(
                  server.address(), path, version, uid, gid, squash.writable(), ROUND_TRIP_MILLIS)),
          this::evaluate);
    }

    private Verdict evaluate(HostAnswer.NfsAccess found) {
      String over = "over " + found.type();
      if (!squash.writable()) {
        return new Verdict.Pass("mounted and listed " + over + "; read-only");
      }
      String why = squash.contradiction(found.root(), found.user(), uid);
      return why.isEmpty()
          ? new Verdict.Pass(
              over
                  + ": "
                  + describe("root", found.root())
                  + "; "
                  + describe("uid " + uid, found.user()))
          : new Verdict.NotYet(why);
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
      private static final long NOBODY = 65534;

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
        return isUid(asRoot) || isUid(asUser)
            ? ""
            : "neither root nor uid "
                + uid
                + " can write ("
                + asUser
                + "): set owner and mode of the export so that its users can write";
      }

      static boolean isUid(String text) {
        return text.matches("[0-9]{1,10}");
      }
    }
  }

  /** Common defaults for gates in which a client tests a server. */
  private interface NfsGate extends Gate {

    Host server();

    @Override
    default String component() {
      return NfsHosts.NAME;
    }

    /** Null, because the result depends on both the server and the client. */
    @Override
    default @Nullable String host() {
      return null;
    }

    /** Returns the exported directory, whose disk is included in a diagnosis. */
    String path();

    @Override
    default Suspect suspect() {
      return new Suspect(server().name(), NfsHosts.UNIT, NfsHosts.PORT, path());
    }
  }
}
