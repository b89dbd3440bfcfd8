package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.controller.FormerKraft;
import io.groundwork.controller.component.zookeeper.FormerMemberSettings;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A broker, a controller or a ZooKeeper member on its machine. */
public record FoundMember(FormerHost host, FormerProcess process) {
  static final String RELEASE = "[0-9]{1,3}\\.[0-9]{1,3}\\.[0-9]{1,3}";

  private static final Pattern KAFKA_JAR =
      Pattern.compile(".*/kafka_(2\\.\\d+)-(\\d[^/]*?)(?<!sources|javadoc|scaladoc|test)\\.jar");

  /** Returns the component that takes its place. A broker that is a controller, too, is kafka's. */
  public String component() {
    if (process.kind() == FormerProcess.Kind.ZOOKEEPER) {
      return ZooKeeper.NAME;
    }
    return process.isBroker() ? Broker.NAME : Controllers.NAME;
  }

  boolean isZooKeeper() {
    return process.kind() == FormerProcess.Kind.ZOOKEEPER;
  }

  /** Returns the user of Groundwork's unit. */
  String serviceUser() {
    return isZooKeeper() ? ZooKeeper.NAME : Broker.NAME;
  }

  String product() {
    return isZooKeeper() ? "ZooKeeper" : "Kafka";
  }

  Map<String, String> properties() {
    return process.properties();
  }

  /** Returns its release. {@link ProcessRefusals} has refused those without one. */
  public Version version() {
    return Version.parse(Objects.requireNonNull(process.software().version()));
  }

  boolean isKraft() {
    return FormerKraft.isKraft(process);
  }

  FormerKraft kraft() {
    return new FormerKraft(process, version());
  }

  /** Returns its id, which Kafka may have generated; -1 if neither file nor disk has one. */
  int id() {
    if (isZooKeeper()) {
      return FormerMemberSettings.of(process).id();
    }
    return Stream.concat(
            process.data().stream().map(FormerProcess.Data::identity), Stream.of(properties()))
        .flatMap(lines -> Stream.of(lines.get("node.id"), lines.get("broker.id")))
        .filter(id -> id != null && id.matches("[0-9]{1,10}"))
        .map(Long::valueOf)
        .filter(id -> id <= Integer.MAX_VALUE)
        .map(Long::intValue)
        .findFirst()
        .orElse(-1);
  }

  /** Returns the id of its Kafka cluster; null if its disks do not say. */
  @Nullable String clusterId() {
    return process.data().stream()
        .map(data -> data.identity().get("cluster.id"))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  KeptListeners listeners() {
    return KeptListeners.of(properties(), version());
  }

  /** Returns the path of a broker's cluster in ZooKeeper; empty for the root. */
  String chroot() {
    return properties().getOrDefault("zookeeper.connect", "").replaceAll("^[^/]*|/$", "");
  }

  /** Returns the version in the name of Kafka's jar, such as 7.4.0-ccs; null without that jar. */
  @Nullable String build() {
    return kafkaJar().map(name -> name.group(2)).orElse(null);
  }

  /** Returns the release of Apache's Kafka tarball that it runs from; null if it is another. */
  public @Nullable Version bundledWith() {
    String build = build();
    return build != null && build.matches(RELEASE) ? Version.parse(build) : null;
  }

  public String scala() {
    return kafkaJar().map(name -> name.group(1)).orElse("2.13");
  }

  private Optional<Matcher> kafkaJar() {
    return process.software().jars().stream()
        .map(KAFKA_JAR::matcher)
        .filter(Matcher::matches)
        .findFirst();
  }

  /** Returns one line that says what runs, where its files are, and what starts it. */
  public String description() {
    String version = Objects.requireNonNullElse(process.software().version(), "of unknown version");
    String build = isZooKeeper() ? null : build();
    List<String> starters = process.starters().stream().map(FormerStarter::description).toList();
    return "%s, %s %s, process %d of %s, with %s and data in %s, started %s"
        .formatted(
            this,
            product(),
            build == null ? version : build,
            process.pid(),
            process.invocation().user(),
            process.configuration().path(),
            String.join(
                ", ", process.data().stream().map(FormerProcess.Data::path).distinct().toList()),
            starters.isEmpty() ? "by hand" : "by " + String.join(", ", starters));
  }

  @Override
  public String toString() {
    if (isZooKeeper()) {
      return "member " + id();
    }
    if (process.isBroker()) {
      return (process.isController() ? "broker and controller " : "broker ") + id();
    }
    return "controller " + id();
  }
}
