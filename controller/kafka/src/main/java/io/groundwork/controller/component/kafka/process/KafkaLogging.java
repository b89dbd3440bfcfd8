package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaLogLevels;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.inventory.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The logging configuration of a broker, controller or worker, and the change of its levels. */
public record KafkaLogging(KafkaProcess process, Host host, Facts facts) {
  private static final int CHANGE_MILLIS = 30_000;

  /** Matches a level in both formats; that of the root has no name. */
  private static final Pattern LEVEL =
      Pattern.compile(
          "(?:rootLogger|Root:|(?:log4j\\.logger\\.|- name: )(\\S+))(?:=|\\s+level: )([A-Z]+)");

  public LogFile log() {
    return LogFile.of(host, process.service(), facts);
  }

  public File file(String group) {
    Map<String, String> levels = new LinkedHashMap<>();
    levels.put("kafka.request.logger", "WARN");
    levels.put("kafka.network.RequestChannel$", "WARN");
    levels.putAll(log().levels());
    return new File(process.logConfigPath(), text(levels), "root", group, "0640", false);
  }

  /** Returns the {@link #levelChange(Function)} of a broker or controller. */
  public @Nullable KafkaLogLevels levelChange(String servers, int id) {
    boolean isController = !process.service().equals(Broker.NAME);
    return levelChange(
        levels -> new KafkaQuery.SetLogLevels(servers, isController, id, levels, CHANGE_MILLIS));
  }

  /**
   * Returns the resource that spares the process a restart; null unless only levels have changed.
   * Kafka cannot set OFF at run time.
   *
   * @param query creates the query that sets levels in this process
   */
  public @Nullable KafkaLogLevels levelChange(
      Function<Map<String, String>, NodeQuery<Answer.Text>> query) {
    File file = file(Broker.NAME);
    String unit = process.service() + ".service";
    String started = new InstalledMachine(facts).startedText(unit, file.path()).orElse("");
    if (started.isEmpty() || started.equals(file.content())) {
      return null;
    }
    Map<String, String> former = levels(started, "");
    Map<String, String> wanted = levels(file.content(), "");
    if (former.equals(wanted) || !started.equals(text(levels(started, LogFile.ROOT)))) {
      return null;
    }
    File inForce = File.ofRecord(file.path(), file.content());
    Map<String, String> all = new TreeMap<>(former);
    all.putAll(wanted);
    List<String> edited =
        all.keySet().stream()
            .filter(name -> !Objects.equals(former.get(name), wanted.get(name)))
            .toList();
    all.keySet().removeIf(name -> edited.stream().noneMatch(name::startsWith));
    all.replaceAll((name, level) -> Objects.requireNonNull(KafkaLogLevels.inherited(wanted, name)));
    return all.containsValue("OFF") ? null : new KafkaLogLevels(unit, inForce, query.apply(all));
  }

  private static Map<String, String> levels(String text, String root) {
    Map<String, String> levels = new LinkedHashMap<>();
    var found = LEVEL.matcher(text).results();
    found.forEach(each -> levels.put(each.group(1) == null ? root : each.group(1), each.group(2)));
    return levels;
  }

  private String text(Map<String, String> levels) {
    LogFile log = log();
    String template = process.usesLog4j2() ? "kafka/log4j2.yaml" : "kafka/log4j.properties";
    return Templates.render(
        template, new LogFile(log.directory(), log.megabytes(), levels, log.settings()));
  }
}
