package io.groundwork.agent.condition;

import io.groundwork.agent.condition.Condition.Client;
import io.groundwork.agent.facts.HexAddress;
import io.groundwork.agent.facts.ProcFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the open TCP connections to the services of this node, by client. */
final class IncomingConnections {
  private static final List<String> TABLES = List.of("/proc/net/tcp", "/proc/net/tcp6");
  private static final String LISTEN = "0A";
  private static final String ESTABLISHED = "01";

  /** More clients than anyone would read. */
  private static final int MOST = 1000;

  private final ProcFiles procFiles;

  IncomingConnections(ProcFiles procFiles) {
    this.procFiles = procFiles;
  }

  List<Client> all() throws IOException {
    Set<Integer> services = new HashSet<>();
    List<List<String>> connections = new ArrayList<>();
    for (String table : TABLES) {
      for (String line : procFiles.lines(table)) {
        List<String> words = ProcFiles.words(line);
        if (words.size() > 3 && words.get(3).equals(LISTEN)) {
          services.add(port(words.get(1)));
        } else if (words.size() > 3 && words.get(3).equals(ESTABLISHED)) {
          connections.add(words);
        }
      }
    }
    Map<Integer, Map<String, Integer>> counts = new TreeMap<>();
    for (List<String> words : connections) {
      int port = port(words.get(1));
      if (services.contains(port)) {
        String remote = words.get(2);
        String address = HexAddress.hostOrder(remote.substring(0, remote.indexOf(':')));
        int unused =
            counts.computeIfAbsent(port, p -> new TreeMap<>()).merge(address, 1, Integer::sum);
      }
    }
    List<Client> clients = new ArrayList<>();
    counts.forEach((port, byAddress) ->
        byAddress.forEach((address, count) -> {
          if (clients.size() < MOST) {
            clients.add(new Client(port, address, count));
          }
        }));
    return clients;
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
  }
}
