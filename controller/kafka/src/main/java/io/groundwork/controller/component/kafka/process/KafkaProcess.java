package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.metrics.JmxAgent;
import io.groundwork.controller.component.security.GivenCertificates;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.service.JavaUnitBuilder;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes how brokers and controllers start and where they log. Kafka 4 logs with log4j 2, which
 * has another configuration format.
 *
 * @param service the name of the service, and of its directories below /etc, /var/log and
 *     /var/cache
 * @param tmp the directory in which Java extracts native libraries; /tmp may be mounted noexec
 */
public record KafkaProcess(String service, Version version, String tmp) {

  /** JVM options from Kafka's documentation (Operations, Java Version). */
  private static final List<String> JAVA =
      List.of(
          "-XX:+UseG1GC",
          "-XX:MaxGCPauseMillis=20",
          "-XX:InitiatingHeapOccupancyPercent=35",
          "-XX:+ExplicitGCInvokesConcurrent",
          "-XX:+ExitOnOutOfMemoryError",
          "-Djava.awt.headless=true");

  /** Describes a process that loads no native libraries, or whose /var allows that. */
  public KafkaProcess(String service, Version version) {
    this(service, version, "/var/cache/" + service);
  }

  /**
   * Describes a broker. It extracts its compression libraries below /opt if all of /var is mounted
   * noexec.
   */
  public static KafkaProcess ofBroker(Version version, Facts facts) {
    return Stream.of("/var/cache/kafka", RecordStore.FOLDER)
            .anyMatch(path -> PathFileSystem.allowsPrograms(facts, path))
        ? new KafkaProcess(Broker.NAME, version)
        : new KafkaProcess(Broker.NAME, version, "/opt/groundwork-cache/kafka");
  }

  boolean usesLog4j2() {
    return KafkaSettings.isKafka4(version);
  }

  /** Returns the path of the logging configuration. */
  public String logConfigPath() {
    return "/etc/" + service + (usesLog4j2() ? "/log4j2.yaml" : "/log4j.properties");
  }

  /** Returns the files that the process reads, besides its unit. */
  public List<String> inputs(String properties, @Nullable JmxAgent agent) {
    return agent == null
        ? List.of(properties, logConfigPath())
        : List.of(properties, logConfigPath(), agent.configPath());
  }

  /** Returns the files of {@link #inputs}, and the certificates of the host. */
  public List<Resource> files(
      PlanContext planContext, Host host, File properties, @Nullable JmxAgent agent) {
    File logging = new KafkaLogging(this, host, planContext.facts(host)).file(Broker.NAME);
    List<Resource> files = new ArrayList<>(List.of(properties, logging));
    if (agent != null) {
      files.add(agent.config());
    }
    if (host.has(SecuritySettings.NAME)) {
      List<String> names =
          service.equals(Broker.NAME)
              ? NetworkListener.names(host, planContext.facts(host))
              : List.of();
      files.addAll(new HostIdentity(service).files(planContext, host, names, Broker.NAME));
      files.addAll(new KeyRefusal(planContext, host, service).files());
      if (service.equals(Broker.NAME)) {
        GivenCertificates.of(planContext.inventory())
            .ifPresent(given -> files.addAll(given.files(host, Broker.NAME)));
      }
    }
    return files;
  }

  /**
   * Begins the unit of the process.
   *
   * @param properties its configuration file
   */
  public JavaUnitBuilder unit(
      String description, HostJdk jdk, String properties, @Nullable JmxAgent agent) {
    return new JavaUnitBuilder(service, Broker.NAME)
        .describedAs(description, "https://kafka.apache.org/documentation/")
        .java(jdk.home(), tmp)
        .inputs(inputs(properties, agent));
  }

  /** Returns what the unit does before each start. */
  public List<String> preparation(PlanContext planContext, Host host, KafkaListeners listeners) {
    return listeners.wanted().isEncrypted()
        ? new HostIdentity(service).unitLines(planContext, host)
        : List.of();
  }

  /** Returns the user's JVM options, after those that the host's locale makes necessary. */
  public List<String> withLanguage(Facts facts, List<String> jvmOptions) {
    List<String> options =
        new ArrayList<>(JavaLanguage.options(facts, service + ".service", jvmOptions));
    options.addAll(jvmOptions);
    return options;
  }

  /**
   * Returns the arguments of java.
   *
   * @param options further options that Groundwork sets
   * @param agent serves the metrics; null if they are not wanted
   * @param jvmOptions the user's options
   * @param classPath see {@link Plugins#classPath}
   * @param properties the configuration file
   */
  public List<String> arguments(
      Heap heap,
      List<String> options,
      @Nullable JmxAgent agent,
      List<String> jvmOptions,
      String classPath,
      String properties) {
    List<String> arguments = javaOptions(heap, options, agent, jvmOptions);
    arguments.addAll(List.of("-cp", classPath, "kafka.Kafka", properties));
    return arguments;
  }

  /** Returns those of the {@link #arguments} that come before the class path. */
  public List<String> javaOptions(
      Heap heap, List<String> options, @Nullable JmxAgent agent, List<String> jvmOptions) {
    List<String> arguments = new ArrayList<>();
    arguments.add("-Xms" + heap);
    arguments.add("-Xmx" + heap);
    arguments.addAll(JvmOptions.merge(JAVA, jvmOptions));
    arguments.add("-Djava.io.tmpdir=" + tmp());
    arguments.add(
        (usesLog4j2() ? "-Dlog4j2.configurationFile=" : "-Dlog4j.configuration=file:")
            + logConfigPath());
    arguments.addAll(options);
    if (agent != null) {
      arguments.addAll(agent.jvmOptions());
    }
    return arguments;
  }
}
