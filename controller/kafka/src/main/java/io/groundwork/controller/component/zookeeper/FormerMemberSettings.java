package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings that keep a member of another installation configured as it runs now.
 *
 * @param id from myid; 1 for a standalone server without that file
 * @param peerPort null for a standalone server
 * @param electionPort null for a standalone server
 * @param properties the lines that Groundwork's zoo.cfg would lack, or have with another value
 * @param servers the members' addresses by id, as in its file; empty for a standalone server
 * @param notes what the inventory leaves out or changes, each as a sentence
 * @param refusals why it cannot be taken over
 */
public record FormerMemberSettings(
    int id,
    int clientPort,
    @Nullable Integer peerPort,
    @Nullable Integer electionPort,
    String dataDir,
    Map<String, String> properties,
    SortedMap<Integer, String> servers,
    List<String> notes,
    List<Issue> refusals) {

  /** Reads the settings of a ZooKeeper process. */
  public static FormerMemberSettings of(FormerProcess process) {
    return new Reader(process).read();
  }

  /** Returns the id in a process's myid; null if it has none. */
  static @Nullable Integer idOf(FormerProcess process) {
    return process.data().stream()
        .map(data -> data.identity().getOrDefault("myid", "").strip())
        .filter(id -> id.matches("[0-9]{1,9}"))
        .map(Integer::valueOf)
        .findFirst()
        .orElse(null);
  }

  /** Returns a process's release, without the suffix of a distribution; null if unknown. */
  static @Nullable Version versionOf(FormerProcess process) {
    String version = process.software().version();
    return version == null ? null : Version.tryParse(version.replaceAll("-.*", ""));
  }

  /** Takes the lines that become settings out of the properties, one kind after the other. */
  private static final class Reader {
    private static final String WHITELIST = "4lw.commands.whitelist";
    private static final String RETAINED = "autopurge.snapRetainCount";
    private static final String ADMIN = "admin.enableServer";
    private static final String CLIENT_ADDRESS = "clientPortAddress";
    private static final String ROLL = ", restart the members one at a time, and try again.";

    private final FormerProcess process;
    private final Map<String, String> properties;
    private final List<String> notes = new ArrayList<>();
    private final List<Issue> refusals = new ArrayList<>();

    Reader(FormerProcess process) {
      this.process = process;
      this.properties = new TreeMap<>(process.properties());
    }

    FormerMemberSettings read() {
      refuseOtherEnsembles();
      SortedMap<Integer, ServerLine> lines = ServerLine.all(properties);
      properties.keySet().removeIf(name -> name.startsWith("server."));
      Integer onDisk = idOf(process);
      int id = onDisk == null ? 1 : onDisk;
      int clientPort = clientPort(lines.get(id));
      SortedMap<Integer, String> servers = new TreeMap<>();
      ServerLine own = null;
      if (lines.size() > 1) {
        lines.forEach((each, line) -> servers.put(each, line.host()));
        own = ownLine(onDisk, lines);
      } else {
        properties.remove("standaloneEnabled");
      }
      String dataDir = directories();
      keepWhitelist();
      leaveOutInvalid();
      keepDefaults();
      return new FormerMemberSettings(
          id,
          clientPort,
          own == null ? null : own.peerPort(),
          own == null ? null : own.electionPort(),
          dataDir,
          properties,
          servers,
          List.copyOf(notes),
          List.copyOf(refusals));
    }

    private void refuse(String why, String edit) {
      refusals.add(new Issue("ZooKeeper cannot be taken over", why, edit + ROLL));
    }

    private void refuseOtherEnsembles() {
      if (properties.remove("dynamicConfigFile") != null || isTrue("reconfigEnabled")) {
        refuse(
            "it keeps its members with dynamic reconfiguration",
            "Put the server lines into zoo.cfg, remove dynamicConfigFile and reconfigEnabled");
      }
      properties.remove("reconfigEnabled");
      if (isTrue("sessionRequireClientSASLAuth") || isTrue("enforce.auth.enabled")) {
        refuse(
            "it serves only clients that log in, but Groundwork's gates read without a login",
            "Remove sessionRequireClientSASLAuth and enforce.auth.enabled");
      }
      if (properties.keySet().removeIf(name -> name.matches("(weight|group)\\..*"))) {
        refuse(
            "it has weights or groups, but with Groundwork every member has one vote",
            "Remove them");
      }
      if (ServerLine.all(properties).values().stream().anyMatch(ServerLine::isObserver)) {
        refuse(
            "the ensemble has observers, but with Groundwork every member votes",
            "Remove them from the server lines, or make them participants");
      }
      properties.forEach((name, value) -> {
        if (name.startsWith("server.") && ServerLine.parse(value) == null) {
          refuse(name + " is not of the form ADDRESS:PORT:PORT", "Give it one address");
        }
      });
    }

    private @Nullable ServerLine ownLine(@Nullable Integer id, Map<Integer, ServerLine> lines) {
      ServerLine own = id == null ? null : lines.get(id);
      if (own == null) {
        refuse("its myid is missing, or is not among the server lines", "Correct it");
      } else if (ServerLine.isWildcard(own.host())) {
        properties.put("quorumListenOnAllIPs", "true");
      }
      return own;
    }

    private int clientPort(@Nullable ServerLine own) {
      String port = properties.remove("clientPort");
      if (own != null && own.clientAddress() != null) {
        properties.put(CLIENT_ADDRESS, own.clientAddress());
      }
      if (ServerLine.isWildcard(properties.getOrDefault(CLIENT_ADDRESS, ""))) {
        properties.remove(CLIENT_ADDRESS);
      }
      if (port != null && port.matches("0*[1-9][0-9]{0,4}")) {
        return Integer.parseInt(port);
      }
      if (own != null && own.clientPort() != null) {
        return own.clientPort();
      }
      refuse("it has no clientPort without TLS, at which Groundwork asks for its state", "Add one");
      return 0;
    }

    /** Returns dataDir, and makes both directories absolute. */
    private String directories() {
      String data = process.invocation().absolute(properties.getOrDefault("dataDir", ""));
      properties.remove("dataDir");
      properties.computeIfPresent("dataLogDir", (name, log) -> process.invocation().absolute(log));
      properties.remove("dataLogDir", data);
      return data;
    }

    /** ZooKeeper answers srvr whether the list has it or not; the inventory must name it. */
    private void keepWhitelist() {
      if (ZooKeeperValidation.whitelist(properties) != null) {
        properties.computeIfPresent(
            WHITELIST, (name, list) -> list.isBlank() ? null : list + ", srvr");
      }
    }

    private void leaveOutInvalid() {
      // ZooKeeper raises a lower number to 3.
      properties.computeIfPresent(RETAINED, (name, n) -> n.matches("[012]") ? null : n);
      Version version = versionOf(process);
      if (version == null) {
        return;
      }
      for (String name : List.copyOf(properties.keySet())) {
        Violation violation =
            ZooKeeperProperties.problem(name, properties.getOrDefault(name, ""), version);
        if (violation != null && !violation.isWarning()) {
          properties.remove(name);
          notes.add(violation.message() + ", so the line is left out (" + violation.hint() + ").");
        }
      }
    }

    /** Writes ZooKeeper's own defaults where Groundwork has others, and omits Groundwork's. */
    private void keepDefaults() {
      properties.putIfAbsent("tickTime", "3000");
      properties.putIfAbsent("autopurge.purgeInterval", "0");
      String adminPort = inForce("admin.serverPort");
      int port = adminPort.matches("[0-9]{1,5}") ? Integer.parseInt(adminPort) : 8080;
      boolean hasAdminServer = process.ports().contains(port);
      properties.put(ADMIN, Boolean.toString(hasAdminServer));
      if (hasAdminServer && port != 8080) {
        properties.put("admin.serverPort", adminPort);
      }
      properties.entrySet().removeAll(ZooCfg.DEFAULTS.entrySet());
    }

    private boolean isTrue(String name) {
      return inForce(name).equalsIgnoreCase("true");
    }

    /** Returns the value of a line, else that of its system property, else nothing. */
    private String inForce(String name) {
      String option = process.invocation().systemProperty("zookeeper." + name);
      return properties.getOrDefault(name, option == null ? "" : option);
    }
  }
}
