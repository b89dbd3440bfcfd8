package io.groundwork.controller.component.kafka.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Link;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.jdk.PluginJavaCheck;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.PluginSettings;
import io.groundwork.controller.component.shared.check.ClassesFound;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.UrlLogin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The jars of {@code kafka.plugins} on a host. They are stored apart from Kafka's own files, so
 * that they outlast upgrades.
 *
 * <p>Each jar has a directory named after its digest, and each set of jars a directory of links to
 * them, which is on the class path. So another set changes the unit and restarts the process, and a
 * process that still waits for its restart keeps its jars.
 *
 * @param jars sorted by digest, so that their order in the inventory means nothing
 */
public record Plugins(List<ProgramFile> jars) {
  private static final String HOME = "/opt/kafka-plugins/";
  private static final int SHORT = 12;
  private static final Pattern PACKED = Pattern.compile("(?i)\\.(zip|tar|tgz|gz)$");

  /** Returns the plug-ins of these settings. */
  public static Plugins of(PlanContext planContext, KafkaSettings settings) {
    Map<String, ProgramFile> jars = new TreeMap<>();
    settings.plugins().stream()
        .map(plugin -> planContext.archive(plugin.file()))
        .sorted(Comparator.comparing(ArchiveFile::name))
        .forEach(file -> jars.putIfAbsent(file.digest(), jar(file)));
    return new Plugins(List.copyOf(jars.values()));
  }

  private static ProgramFile jar(ArchiveFile file) {
    return new ProgramFile(
        HOME + shortened(file.digest()),
        file.name().replaceAll("[^\\w.+-]", "_"),
        false,
        file.name(),
        file.algorithm(),
        file.digest(),
        file.size());
  }

  private static String shortened(String digest) {
    return digest.substring(0, Math.min(SHORT, digest.length()));
  }

  /** Adds the jars to what a host must receive. */
  public static HostRequirements require(
      HostRequirements requirements, KafkaSettings settings, Host host) {
    for (PluginSettings plugin : settings.plugins()) {
      requirements.archive(
          new ArchiveSpec(
                  Broker.NAME + ".plugins",
                  null,
                  plugin.file(),
                  plugin.sha512(),
                  plugin.sha256(),
                  host.name(),
                  true)
              .downloadedOn(plugin.download(), settings.download()));
    }
    return requirements;
  }

  /** Refuses the jars that need a newer Java than the host of a broker or controller has. */
  public static void checkJava(PlanContext planContext, Host host, Findings findings) {
    KafkaSettings settings = Controllers.kafka(planContext.inventory(), host);
    List<String> properties = new ArrayList<>(settings.properties().values());
    if (host.has(Controllers.NAME)) {
      properties.addAll(Controllers.settings(host).properties().values());
    }
    HostCheck check = new HostCheck(findings, host.name(), ProgramChecklist.JAVA_VERSION);
    for (PluginSettings plugin : settings.plugins()) {
      ArchiveFile file = planContext.archive(plugin.file());
      new PluginJavaCheck(check, planContext, host)
          .check(file.name(), "its file in kafka.plugins", file, properties);
    }
  }

  /** Returns the problem with the first plug-in that cannot be used, or null. */
  public static @Nullable Violation validate(List<PluginSettings> plugins) {
    Set<String> files = new HashSet<>();
    for (PluginSettings plugin : plugins) {
      String file = UrlLogin.hide(plugin.file());
      Violation digest = SettingRules.digests(plugin.sha512(), plugin.sha256());
      if (digest != null) {
        return new Violation(file + ": " + digest.message(), digest.hint());
      } else if (PACKED.matcher(file).find()) {
        return new Violation(
            file + " is not a jar",
            "unpack it, and list each of its jars; for tiered storage, see docs/guides/tiered-storage.md");
      } else if (!files.add(file)) {
        return new Violation("plugins has " + file + " twice", "list each jar once");
      }
    }
    return null;
  }

  /** Returns the class path of a process: Kafka's own jars first, then the plug-ins. */
  public static String classPath(PlanContext planContext, Host host) {
    KafkaSettings settings = Controllers.kafka(planContext.inventory(), host);
    Plugins plugins = of(planContext, settings);
    String libraries =
        TarballService.home(ProgramDirectory.of(planContext, host, Broker.NAME), settings.version())
            + "/libs/*";
    return plugins.jars.isEmpty() ? libraries : libraries + ":" + plugins.directory() + "/*";
  }

  /** Returns the jars and the directory of links to them; nothing without plug-ins. */
  List<Resource> resources() {
    List<Resource> resources = new ArrayList<>(jars);
    if (!jars.isEmpty()) {
      resources.add(new Directory(directory(), "root", "root", "0755", false));
    }
    for (ProgramFile jar : jars) {
      String link = directory() + "/" + shortened(jar.digest()) + ".jar";
      resources.add(new Link(link, jar.path() + "/" + jar.program()));
    }
    return resources;
  }

  /** Returns the directory with the links. */
  private String directory() {
    String digests = jars.stream().map(ProgramFile::digest).collect(Collectors.joining("\n"));
    return HOME + "set-" + shortened(HexDigest.sha256(digests.getBytes(UTF_8)));
  }

  /**
   * Returns the phases of brokers or controllers with one more before their files are written: it
   * installs the plug-ins, and looks for the classes that the properties name. It is left out if
   * there are neither.
   */
  public static List<Phase> addTo(List<Phase> phases, PlanContext planContext) {
    String component = phases.get(0).component();
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    List<Gate> gates = new ArrayList<>();
    for (Host host : planContext.hostsWith(component)) {
      List<Resource> own =
          of(planContext, Controllers.kafka(planContext.inventory(), host)).resources();
      if (!own.isEmpty()) {
        resources.put(host.name(), own);
      }
      PropertyClasses.gateBeforeRestarts(planContext, component, host)
          .filter(ClassesFound::isCertain)
          .ifPresent(gates::add);
      gates.addAll(RemoteClassFound.of(planContext, component, host));
    }
    List<Phase> all = new ArrayList<>(phases);
    if (!resources.isEmpty() || !gates.isEmpty()) {
      int configure = (int) phases.stream().takeWhile(phase -> !phase.waitsForRestart()).count();
      all.add(configure, new Phase(component, "Plug-ins", resources).withGates(gates));
    }
    return List.copyOf(all);
  }
}
