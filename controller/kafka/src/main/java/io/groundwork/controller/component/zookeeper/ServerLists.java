package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The server lists in use: those in files, which a member reads at its next start, and those that
 * running members use, which dynamic reconfiguration may have changed since their start. Ignores a
 * stopped member that another list does not contain: it was removed, or did not finish joining.
 *
 * @param lists each distinct list, as addresses by id
 */
record ServerLists(Set<Map<Integer, String>> lists) {
  private static final String WORD = "server.";
  private static final FileLines FILE = new FileLines(ZooKeeperPhases.CFG, WORD);
  static final FileLines DYNAMIC = new FileLines(DynamicReconfig.FILE, WORD);

  /** Line that names the list file in use, among all versions of it. */
  private static final String CURRENT = "dynamicConfigFile=";

  private static final FileLines RUNNING = new FileLines(DynamicReconfig.RUN_CFG, CURRENT);
  private static final FactRequest.DirectoryLines VERSIONS =
      new FactRequest.DirectoryLines(DynamicReconfig.RUN, WORD);
  private static final Pattern LINE =
      Pattern.compile("server\\.(\\d{1,9})\\s*=\\s*(\\[[^\\]]*]|[^:\\s]*):.*");

  private static final Pattern PORTS =
      Pattern.compile(".*:(\\d+):(\\d+)(?::[a-z]+)?;(?:.*:)?(\\d+)");

  /** Returns what must be known of each member's host. */
  static List<FactRequest<?>> requests() {
    return List.of(FILE, DYNAMIC, RUNNING, VERSIONS);
  }

  /** Returns the lists of an ensemble, from the facts. */
  static ServerLists of(PlanContext planContext, Ensemble ensemble) {
    Map<Integer, Set<Map<Integer, String>>> running = new TreeMap<>();
    Map<Integer, Set<Map<Integer, String>>> resting = new TreeMap<>();
    for (Member member : ensemble.members()) {
      Facts facts = planContext.facts(member.host());
      boolean runs = isRunning(facts);
      Set<Map<Integer, String>> own = new HashSet<>();
      FormerMember former = facts.pendingTakeover(ZooKeeper.UNIT);
      if (former != null) {
        own.add(list(former, member));
      } else {
        add(own, file(facts), member);
        add(own, runs ? running(facts) : null, member);
      }
      (runs ? running : resting).put(member.id(), own);
    }
    return new ServerLists(inPlay(running, resting));
  }

  /** Returns the list of another installation, in which a single line means a standalone server. */
  private static Map<Integer, String> list(FormerMember former, Member of) {
    Map<Integer, String> list = new TreeMap<>();
    ServerLine.all(former.properties())
        .forEach((id, line) -> list.put(id, IpAddresses.bracketed(line.host())));
    return list.size() > 1 ? list : Map.of(of.id(), of.bracketed());
  }

  /** Checks whether the member listens. */
  static boolean isRunning(Facts facts) {
    return facts.isListening(ZooKeeper.UNIT);
  }

  /**
   * Returns the file with the list. A zoo.cfg without any server line belongs to a standalone
   * server, unless there is a separate file for the list.
   */
  private static @Nullable String file(Facts facts) {
    String cfg = facts.text(FILE).orElse(null);
    return "".equals(cfg) ? facts.text(DYNAMIC).orElse(cfg) : cfg;
  }

  /** Returns the server lines of the last start, which {@link RunningMember} requests. */
  static Optional<String> started(Facts facts) {
    return new InstalledMachine(facts).startedLines(ZooKeeper.UNIT, FILE);
  }

  private static @Nullable String running(Facts facts) {
    if (MembershipMode.of(facts) != MembershipMode.DYNAMIC) {
      return started(facts).orElse(null);
    }
    String current = facts.text(RUNNING).orElse("").strip().replace(CURRENT, "");
    return facts
        .find(VERSIONS)
        .map(files -> files.byPath().get(current))
        .flatMap(FactAnswer::optionalText)
        .orElse(null);
  }

  private static Set<Map<Integer, String>> inPlay(
      Map<Integer, Set<Map<Integer, String>>> running,
      Map<Integer, Set<Map<Integer, String>>> resting) {
    Set<Map<Integer, String>> all = new HashSet<>();
    running.values().forEach(all::addAll);
    Map<Integer, Set<Map<Integer, String>>> others = new HashMap<>(resting);
    others.keySet().removeIf(id -> !all.isEmpty() && !namedByAll(id, all));
    if (all.isEmpty()) {
      Set<Map<Integer, String>> files = new HashSet<>();
      resting.values().forEach(files::addAll);
      others.keySet().removeIf(id -> !namedByAll(id, files));
    }
    others.values().forEach(all::addAll);
    return all;
  }

  private static boolean namedByAll(Integer id, Set<Map<Integer, String>> lists) {
    return lists.stream().allMatch(list -> list.containsKey(id));
  }

  private static void add(Set<Map<Integer, String>> to, @Nullable String file, Member of) {
    if (file == null) {
      return;
    }
    Map<Integer, String> list = new TreeMap<>();
    file.lines()
        .map(line -> LINE.matcher(line.strip()))
        .filter(Matcher::matches)
        .forEach(line -> list.put(Integer.valueOf(line.group(1)), line.group(2)));
    to.add(list.isEmpty() ? Map.of(of.id(), of.bracketed()) : list);
  }

  /**
   * Returns the member's ports in the list that it runs with, if ZooKeeper itself maintains that
   * list and the ports differ from the inventory's; else null.
   */
  static @Nullable String otherPorts(Facts facts, Member member) {
    String list =
        isRunning(facts) && MembershipMode.of(facts) == MembershipMode.DYNAMIC
            ? running(facts)
            : null;
    if (list == null) {
      return null;
    }
    String wanted = ports(member.lineWithClientPort());
    return list.lines()
        .filter(line -> line.strip().startsWith("server." + member.id() + "="))
        .map(ServerLists::ports)
        .filter(ports -> !ports.equals(wanted))
        .findFirst()
        .orElse(null);
  }

  /** Returns the peer, election and client ports of a line, or the line itself if it lacks one. */
  private static String ports(String line) {
    Matcher ports = PORTS.matcher(line.strip());
    return ports.matches()
        ? ports.group(1) + ", " + ports.group(2) + ", " + ports.group(3)
        : line.strip();
  }

  /** Returns the ids of each list. */
  Set<Set<Integer>> ids() {
    Set<Set<Integer>> ids = new HashSet<>();
    lists.forEach(list -> ids.add(Set.copyOf(list.keySet())));
    return ids;
  }

  /**
   * Returns the member's address in the lists if none of them has the one from the inventory; else
   * null.
   */
  @Nullable String otherAddress(Member member) {
    String other = null;
    for (Map<Integer, String> list : lists) {
      String address = list.get(member.id());
      if (member.bracketed().equals(address)) {
        return null;
      }
      other = address == null ? other : address;
    }
    return other;
  }
}
