package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the source addresses that the zones of firewalld admit to TCP ports, from all of their
 * rules. Policies, direct rules and rules that reject are not evaluated.
 */
record FirewalldSources(Path root, CommandRunner commands) {
  private static final String EVERYBODY = HostAnswer.AdmittedSources.EVERYBODY;

  /** The block of one zone in the output of {@code firewall-cmd --list-all-zones}. */
  private record ListedZone(String text) {
    List<String> words(String field) {
      return groups("(?m)^\\s+" + field + ": +(\\S.*)", text)
          .flatMap(line -> Stream.of(line.split(" +")))
          .toList();
    }

    /** Returns the ports, services, sources and accepting rich rules, each with the zone's name. */
    Stream<String> admissions() {
      return Stream.concat(
              Stream.of("ports", "services", "sources").flatMap(field -> words(field).stream()),
              groups("(?m)^\\s+(rule .* accept\\b.*?) *$", text))
          .map(each -> each + " in zone " + text.split("\\s", 2)[0]);
    }
  }

  /** Returns what the zones admit now, but not after a reload or a boot. */
  List<String> runtimeOnly(Duration limit) throws IOException {
    List<String> permanent = admissions(limit, "--permanent", "--list-all-zones");
    return admissions(limit, "--list-all-zones").stream()
        .filter(each -> !permanent.contains(each))
        .toList();
  }

  private List<String> admissions(Duration limit, String... options) throws IOException {
    return zones(ask(limit, options)).stream().flatMap(ListedZone::admissions).toList();
  }

  private static List<ListedZone> zones(String listing) {
    return Stream.of(listing.split("\n(?=\\S)")).map(ListedZone::new).toList();
  }

  Answer answer(NodeQuery.AdmittedSources query) {
    try {
      NetworkInterface card =
          NetworkInterface.getByInetAddress(InetAddress.getByName(query.address()));
      return answer(query, card == null ? null : card.getName());
    } catch (IOException e) {
      return new Answer.Failure(String.valueOf(e.getMessage()), false);
    }
  }

  /**
   * @param card the interface at which clients arrive; null if it is unknown
   */
  HostAnswer.AdmittedSources answer(NodeQuery.AdmittedSources query, @Nullable String card)
      throws IOException {
    Duration limit = Duration.ofMillis(query.timeoutMillis() / 2);
    List<ListedZone> zones = zones(ask(limit, "--list-all-zones"));
    List<ListedZone> ofCard =
        zones.stream()
            .filter(zone -> zone.words("interfaces").stream().anyMatch(name -> name.equals(card)))
            .toList();
    if (ofCard.isEmpty()) {
      String name = ask(limit, "--get-default-zone").strip();
      ofCard = zones.stream().filter(zone -> zone.text().split("\\s", 2)[0].equals(name)).toList();
    }
    Map<Integer, List<String>> byPort = new TreeMap<>();
    for (int port : query.ports()) {
      Set<String> admitted = new TreeSet<>();
      for (ListedZone zone : zones) {
        List<String> members = ofCard.contains(zone) ? List.of(EVERYBODY) : zone.words("sources");
        if (!members.isEmpty()) {
          admitted.addAll(isOpen(zone, port) ? members : byRichRules(zone, port, members));
        }
      }
      byPort.put(port, List.copyOf(admitted));
    }
    return new HostAnswer.AdmittedSources(byPort);
  }

  private boolean isOpen(ListedZone zone, int port) throws IOException {
    return zone.words("target").contains("ACCEPT")
        || zone.words("protocols").contains("tcp")
        || covers(groups("(\\S+)/tcp", String.join(" ", zone.words("ports"))), port)
        || servicesCover(zone.words("services"), port);
  }

  private List<String> byRichRules(ListedZone zone, int port, List<String> members)
      throws IOException {
    List<String> admitted = new ArrayList<>();
    for (String rule : groups("(?m)^\\s+rule (.*) accept(?: limit .*)? *$", zone.text()).toList()) {
      boolean isForAllPorts =
          !rule.matches(".*(port port|service name|icmp-type name|protocol value(?!=\"tcp\"))=.*");
      if (isForAllPorts
          || covers(groups("(?<!-)port port=\"(\\S+)\" protocol=\"tcp\"", rule), port)
          || servicesCover(groups("service name=\"(\\S+)\"", rule).toList(), port)) {
        List<String> source = groups("source (?:address|ipset|mac)=\"(\\S+)\"", rule).toList();
        admitted.addAll(source.isEmpty() ? members : source);
      }
    }
    return admitted;
  }

  /** Reads the services' files, since firewall-cmd needs half a second for each. */
  private boolean servicesCover(List<String> services, int port) throws IOException {
    for (String service : services) {
      String name = "firewalld/services/" + service + ".xml";
      Path file =
          root.resolve((Files.exists(root.resolve("etc/" + name)) ? "etc/" : "usr/lib/") + name);
      if (Files.exists(file)
          && covers(
              groups("<port(?=[^>]*tcp)[^>]*\\sport=[\"']([\\d-]+)", Files.readString(file)),
              port)) {
        return true;
      }
    }
    return false;
  }

  private static boolean covers(Stream<String> ranges, int port) {
    return ranges
        .filter(range -> range.matches("\\d{1,5}(-\\d{1,5})?"))
        .map(range -> range.split("-", -1))
        .anyMatch(ends ->
            Integer.parseInt(ends[0]) <= port && port <= Integer.parseInt(ends[ends.length - 1]));
  }

  private String ask(Duration limit, String... options) throws IOException {
    List<String> argv = Stream.concat(Stream.of("firewall-cmd"), Stream.of(options)).toList();
    return commands.run(limit, argv).orThrow(String.join(" ", argv) + " failed");
  }

  private static Stream<String> groups(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
  }
}
