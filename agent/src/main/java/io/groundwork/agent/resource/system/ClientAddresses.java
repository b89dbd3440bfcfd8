package io.groundwork.agent.resource.system;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryTarget;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Resolves the clients of exports as their server does. Each name is looked up once. */
public final class ClientAddresses {
  private static final int LOOKUP_MILLIS = 15_000;

  private final QueryTarget server;
  private final Map<String, List<String>> known = new HashMap<>();

  public ClientAddresses(QueryTarget server) {
    this.server = server;
  }

  /** Checks whether a client is a name or an address, and no network, wildcard or netgroup. */
  public static boolean isSingleHost(String client) {
    return client.matches("[\\w.:-]+");
  }

  /** Returns the addresses of a single host; none if the server cannot resolve it. */
  public List<String> of(String client) {
    if (client.matches("[0-9.]+")) {
      return List.of(client);
    }
    return isSingleHost(client) ? known.computeIfAbsent(client, this::lookUp) : List.of();
  }

  /** Returns the command that resolves a client. */
  public static List<String> lookUpOf(String name) {
    return List.of("getent", "ahosts", name);
  }

  private List<String> lookUp(String name) {
    return server
        .ask(new NodeQuery.Output(lookUpOf(name), LOOKUP_MILLIS))
        .mapOrElse(Answer.Text::text, "")
        .lines()
        .map(line -> line.split("\\s", 2)[0])
        .distinct()
        .toList();
  }

  /** exportfs lists all names with a common address under one of them. */
  public boolean isSame(String client, String other) {
    return client.equalsIgnoreCase(other)
        || (isSingleHost(client)
            && isSingleHost(other)
            && !Collections.disjoint(of(client), of(other)));
  }
}
