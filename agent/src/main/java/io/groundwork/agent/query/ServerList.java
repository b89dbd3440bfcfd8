package io.groundwork.agent.query;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A list of ZooKeeper members in a normalized form, so that lists can be compared independent of
 * their origin: ZooKeeper adds missing parts to an entry, and writes IPv6 addresses in full.
 *
 * @param members {@code address:peer port:election port} by id; for an observer with its role
 */
public record ServerList(Map<Integer, String> members) {
  private static final Pattern LINE =
      Pattern.compile(
          "server\\.(\\d{1,9})\\s*=\\s*(\\[[^\\]]*]|[^:\\s]+):(\\d+):(\\d+)(:[a-z]+)?(;.*)?");

  public ServerList {
    members = Map.copyOf(members);
  }

  /** Parses the entries of a text, and skips all other lines. */
  public static ServerList of(String text) {
    Map<Integer, String> members = new TreeMap<>();
    text.lines()
        .map(line -> LINE.matcher(line.strip()))
        .filter(Matcher::matches)
        .forEach(line -> members.put(Integer.valueOf(line.group(1)), entry(line)));
    return new ServerList(members);
  }

  private static String entry(Matcher line) {
    String role =
        line.group(5) == null || line.group(5).equals(":participant") ? "" : line.group(5);
    return address(line.group(2)) + ":" + line.group(3) + ":" + line.group(4) + role;
  }

  /**
   * Normalizes an address. Only addresses in brackets can be written in several ways; names are not
   * resolved.
   */
  private static String address(String written) {
    if (!written.startsWith("[")) {
      return written;
    }
    try {
      return "[" + InetAddress.getByName(written).getHostAddress() + "]";
    } catch (UnknownHostException e) {
      return written;
    }
  }

  /** Formats the list in the order of ids: {@code 1=10.0.0.1:2888:3888, 2=...}. */
  public String format() {
    StringBuilder words = new StringBuilder();
    new TreeMap<>(members)
        .forEach((id, at) ->
            words.append(words.length() == 0 ? "" : ", ").append(id).append('=').append(at));
    return words.toString();
  }
}
