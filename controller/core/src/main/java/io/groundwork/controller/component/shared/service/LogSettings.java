package io.groundwork.controller.component.shared.service;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.ValueFormat;
import io.groundwork.inventory.value.ByteSize;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The setting {@code logging} of a Java service. */
@OnChange(
    value = DEPENDS,
    note = "The service restarts. Kafka and Connect take levels without a restart.",
    see = "docs/guides/logging.md")
public record LogSettings(
    @Setting(doc = "Levels by logger; root stands for all others.", value = "{}")
        Map<String, LogLevel> levels,
    @Setting(doc = "Size of each file. Default: 50m, or 10m on a file system below 4 GiB.")
        @Nullable LogSize size,
    @Setting(doc = "Rotated files that are kept.", value = "10", min = 1, max = 1000) int keep,
    @Setting(doc = "Directory for this service's logs alone. Default: /var/log/SERVICE.")
        @Nullable String directory,
    @Setting(doc = "Whether Java also writes gc.log.", value = "false") boolean gc) {

  public static final String DOC = "The service's own log files.";

  /** The settings of a service that has this one. */
  public interface LoggedService {
    LogSettings logging();
  }

  /** The levels that log4j and logback have in common. */
  public enum LogLevel {
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERROR,
    OFF
  }

  /** The size at which a file is rotated. */
  @ValueFormat("size such as 256m")
  public record LogSize(int megabytes) {
    public static LogSize parse(String text) {
      long megabytes = ByteSize.parse(text, "size").in('m').number();
      if (megabytes < 1 || megabytes > 100 << 10) {
        throw new IllegalArgumentException("'" + text + "' is not between 1m and 100g");
      }
      return new LogSize((int) megabytes);
    }
  }

  /** Returns the settings of all Java services on a host, by service. */
  public static Map<String, LogSettings> on(Host host) {
    Map<String, LogSettings> all = new TreeMap<>();
    for (Map.Entry<String, Record> each : host.settings().entrySet()) {
      if (each.getValue() instanceof LoggedService service) {
        all.put(each.getKey(), service.logging());
      }
    }
    return all;
  }

  public static LogSettings of(Host host, String service) {
    return ((LoggedService) host.settings(service, Record.class)).logging();
  }
}
