package io.groundwork.probe.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.Answer.Setting.Source;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.KafkaStorageException;

/**
 * Asks brokers and controllers what only each of them knows. One that does not answer does not hide
 * the answers of the others.
 */
public final class ProcessReports {
  private static final Map<ConfigSource, Source> SOURCES =
      Map.of(
          ConfigSource.DYNAMIC_BROKER_CONFIG, Source.NODE,
          ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, Source.CLUSTER,
          ConfigSource.STATIC_BROKER_CONFIG, Source.START);

  private final Admin admin;
  private final QueryDeadline deadline;

  public ProcessReports(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /** Returns every value that is set for the processes, also those that others override. */
  public Answer.Settings settings(List<Integer> nodes) throws InterruptedException {
    List<ConfigResource> resources = new ArrayList<>();
    nodes.forEach(
        id -> resources.add(new ConfigResource(ConfigResource.Type.BROKER, id.toString())));
    DescribeConfigsOptions options =
        new DescribeConfigsOptions().includeSynonyms(true).timeoutMs(deadline.totalMillis());
    Map<Integer, List<Setting>> settings = new TreeMap<>();
    Map<Integer, Answer.Failure> failures = new TreeMap<>();
    for (Map.Entry<ConfigResource, KafkaFuture<Config>> each :
        admin.describeConfigs(resources, options).values().entrySet()) {
      Integer id = Integer.valueOf(each.getKey().name());
      try {
        settings.put(
            id, settings(AdminFutures.get(each.getValue(), "reading the configuration", deadline)));
      } catch (UnansweredException e) {
        failures.put(id, new Answer.Failure(e.reason(), e.isPermanent()));
      }
    }
    return new Answer.Settings(settings, failures);
  }

  private static List<Setting> settings(Config config) {
    Set<Setting> settings = new LinkedHashSet<>();
    for (ConfigEntry entry : config.entries()) {
      for (ConfigEntry.ConfigSynonym each : entry.synonyms()) {
        Source source = SOURCES.get(each.source());
        if (source != null) {
          settings.add(new Setting(each.name(), each.value(), source));
        }
      }
    }
    return List.copyOf(settings);
  }

  /** Returns the log directories that the brokers have taken offline. */
  public Answer.OfflineDirectories offlineDirectories(List<Integer> brokers)
      throws InterruptedException {
    Map<Integer, List<String>> offline = new TreeMap<>();
    Map<Integer, Answer.Failure> failures = new TreeMap<>();
    for (var broker : requestOffline(brokers).entrySet()) {
      try {
        offline.put(
            broker.getKey(),
            AdminFutures.get(broker.getValue(), "listing the log directories", deadline));
      } catch (UnansweredException e) {
        failures.put(broker.getKey(), new Answer.Failure(e.reason(), e.isPermanent()));
      }
    }
    return new Answer.OfflineDirectories(offline, failures);
  }

  /** Each answer lists all replicas of its broker, so it is reduced as soon as it arrives. */
  private Map<Integer, KafkaFuture<List<String>>> requestOffline(List<Integer> brokers) {
    DescribeLogDirsOptions options = new DescribeLogDirsOptions().timeoutMs(deadline.totalMillis());
    Map<Integer, KafkaFuture<List<String>>> asked = new TreeMap<>();
    admin
        .describeLogDirs(brokers, options)
        .descriptions()
        .forEach((id, answer) -> asked.put(id, answer.thenApply(ProcessReports::offline)));
    return asked;
  }

  private static List<String> offline(Map<String, LogDirDescription> directories) {
    return directories.entrySet().stream()
        .filter(each -> each.getValue().error() instanceof KafkaStorageException)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
