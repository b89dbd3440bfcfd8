package io.groundwork.controller.component.zookeeper;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of a line {@code server.ID} in zoo.cfg.
 *
 * @param host an address or a name; an IPv6 address is without brackets
 * @param clientAddress to which the client port is bound; null if the line has none
 * @param clientPort null if the line has none
 */
record ServerLine(
    String host,
    int peerPort,
    int electionPort,
    boolean isObserver,
    @Nullable String clientAddress,
    @Nullable Integer clientPort) {
  private static final String HOST = "(\\[[^]]+]|[^:;|\\s]+)";
  private static final Pattern NAME = Pattern.compile("server\\.(\\d{1,9})");
  private static final Pattern VALUE =
      Pattern.compile(
          HOST
              + ":(\\d{1,5}):(\\d{1,5})(?::(?i:(observer)|participant))?(?:;(?:"
              + HOST
              + ":)?(\\d{1,5}))?");

  /** Parses a value; null if it has another form, for example several addresses. */
  static @Nullable ServerLine parse(String value) {
    Matcher line = VALUE.matcher(value.strip());
    return line.matches()
        ? new ServerLine(
            bare(line.group(1)),
            Integer.parseInt(line.group(2)),
            Integer.parseInt(line.group(3)),
            line.group(4) != null,
            line.group(5) == null ? null : bare(line.group(5)),
            line.group(6) == null ? null : Integer.valueOf(line.group(6)))
        : null;
  }

  /** Returns the lines among the properties that can be parsed, by id. */
  static SortedMap<Integer, ServerLine> all(Map<String, String> properties) {
    SortedMap<Integer, ServerLine> lines = new TreeMap<>();
    properties.forEach((name, value) -> {
      Matcher id = NAME.matcher(name);
      ServerLine line = id.matches() ? parse(value) : null;
      if (line != null) {
        lines.put(Integer.valueOf(id.group(1)), line);
      }
    });
    return lines;
  }

  /** Checks whether an address stands for all addresses of a machine. */
  static boolean isWildcard(String address) {
    return address.equals("0.0.0.0") || address.matches("[0:]*:[0:]*");
  }

  private static String bare(String host) {
    return host.replace("[", "").replace("]", "");
  }
}
