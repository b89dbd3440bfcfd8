package io.groundwork.controller.lab;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Debian's Prometheus with the files of {@code groundwork metrics}. Only their times are shortened:
 * the intervals, each {@code for}, the windows, and the age of a stale reading.
 */
public final class Prometheus implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Pattern LISTENING = Pattern.compile("Listening on\" address=(\\S+)");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path files;
  private final RunningCommand process;
  private final String address;
  private final Set<String> ended = new TreeSet<>();

  public Prometheus(Path files) throws IOException, InterruptedException {
    this.files = files;
    LoopDisks.here(
        """
        cd $0
        promtool check config prometheus.yaml
        sed -i 's/15s/3s/g' prometheus.yaml
        sed -i -E 's/^( *for:) .*/\\1 3s/; s/\\[5m]/[10s]/; s/\\[15m]/[3m]/' alerts.yaml
        sed -i 's/\\[5m] offset 15m/[10s] offset 40s/; s/ > 600/ > 45/' alerts.yaml
        """,
        files);
    String start =
        "exec prometheus --config.file=$0/prometheus.yaml --storage.tsdb.path=$0/data --web.listen-address=127.0.0.1:0 2>&1";
    process = RunningCommand.start(Map.of(), List.of("bash", "-c", start, files.toString()));
    process.awaitOutput(Pattern.compile("Server is ready"));
    process.awaitOutput(LISTENING);
    address = LISTENING.matcher(process.outputSoFar()).results().toList().get(0).group(1);
  }

  private JsonNode get(String path) throws IOException {
    try (var answer = URI.create("http://" + address + "/api/v1/" + path).toURL().openStream()) {
      return JSON.readTree(answer).get("data");
    }
  }

  /** Waits until a query returns a number. */
  public void awaitData(String query) throws IOException, InterruptedException {
    Instant end = Instant.now().plus(PATIENCE);
    String numbers = URLEncoder.encode("(" + query + ") > -Inf", StandardCharsets.UTF_8);
    while (get("query?query=" + numbers).get("result").isEmpty()) {
      pause(end, "data of " + query);
    }
  }

  public List<String> dashboardQueries() throws IOException {
    return JSON.readTree(files.resolve("dashboard.json").toFile()).findValuesAsString("expr");
  }

  public List<String> alertNames() throws IOException {
    return get("rules").at("/groups/0/rules").findValuesAsString("name");
  }

  /** Returns each alert that fires as its name and summary. */
  private List<String> firing() throws IOException {
    return get("alerts")
        .get("alerts")
        .valueStream()
        .filter(alert -> alert.get("state").asString("").equals("firing"))
        .map(alert ->
            alert.at("/labels/alertname").asString("")
                + ": "
                + alert.at("/annotations/summary").asString(""))
        .toList();
  }

  /** Checks whether an alert fires whose name and summary begin like this. */
  private boolean fires(String alert) throws IOException {
    return firing().stream().anyMatch(each -> each.startsWith(alert));
  }

  public void awaitFiring(String... alerts) throws IOException, InterruptedException {
    for (String alert : alerts) {
      await(alert, true);
    }
  }

  /** Waits for the end of alerts, which must have fired. */
  public void awaitEnd(String... alerts) throws IOException, InterruptedException {
    for (String alert : alerts) {
      String name = alert.split(":", 2)[0];
      awaitData("count_over_time(ALERTS{alertstate='firing',alertname='" + name + "'}[1h])");
      await(alert, false);
      ended.add(name);
    }
  }

  /** Returns the names of the alerts whose end was awaited. */
  public Set<String> ended() {
    return Set.copyOf(ended);
  }

  private void await(String alert, boolean isFiring) throws IOException, InterruptedException {
    Instant end = Instant.now().plus(PATIENCE);
    String event = (isFiring ? "the start of " : "the end of ") + alert;
    while (fires(alert) != isFiring) {
      pause(end, event);
    }
    System.out.println(event + "; firing: " + firing());
  }

  private void pause(Instant end, String awaited) throws IOException, InterruptedException {
    if (Instant.now().isAfter(end)) {
      throw new AssertionError("waited in vain for " + awaited + "; firing: " + firing());
    }
    Thread.sleep(500);
  }

  @Override
  public void close() {
    process.kill();
    process.await(PATIENCE);
  }
}
