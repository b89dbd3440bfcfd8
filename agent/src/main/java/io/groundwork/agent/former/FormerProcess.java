package io.groundwork.agent.former;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A running process of Kafka or ZooKeeper that Groundwork did not start. Its options, environment
 * and properties may hold passwords, so it is never reported as a whole.
 *
 * @param startTicks its start in clock ticks since the boot, as in /proc/PID/stat; with the pid, it
 *     identifies the process
 * @param startedMillis its start by the node's clock, in milliseconds since the epoch
 * @param data its data directories, in the order of the configuration
 * @param ports the TCP ports on which it listens, ascending
 * @param starters what started it, first; then whatever could start it again
 */
public record FormerProcess(
    Kind kind,
    int pid,
    long startTicks,
    long startedMillis,
    Invocation invocation,
    Software software,
    Configuration configuration,
    List<Data> data,
    List<Integer> ports,
    List<FormerStarter> starters) {

  /** The program, by its main class. Kafka's {@code process.roles} tell brokers and controllers. */
  public enum Kind {
    KAFKA,
    ZOOKEEPER
  }

  /** Returns the values that it was started with, provided that the file has not been edited. */
  public Map<String, String> properties() {
    return configuration.properties();
  }

  /** Checks whether it is a broker, with or without a controller in the same process. */
  public boolean isBroker() {
    return kind == Kind.KAFKA && (roles().isBlank() || roles().contains("broker"));
  }

  /** Checks whether it is a KRaft controller, with or without a broker in the same process. */
  public boolean isController() {
    return kind == Kind.KAFKA && roles().contains("controller");
  }

  private String roles() {
    return properties().getOrDefault("process.roles", "");
  }

  /** Checks whether its configuration file was written after it started. */
  public boolean isEditedSinceStart() {
    return configuration.modifiedMillis() > startedMillis;
  }

  /** Returns the service unit in whose control group it runs as that unit's purpose, if any. */
  public FormerStarter.@Nullable SystemdUnit unit() {
    for (FormerStarter starter : starters) {
      if (starter instanceof FormerStarter.SystemdUnit unit && unit.runsIt()) {
        return unit;
      }
    }
    return null;
  }

  /** Returns its first starter of a kind; null if it has none. */
  public <S extends FormerStarter> @Nullable S starter(Class<S> type) {
    return starters.stream().filter(type::isInstance).map(type::cast).findFirst().orElse(null);
  }

  /** Returns the steps that take it out of a parent which Groundwork cannot control. */
  public String stepsToLeave(FormerStarter.Parent parent) {
    String script =
        kind == Kind.KAFKA
            ? "kafka-server-start.sh -daemon "
            : "zkServer.sh start, or zookeeper-server-start.sh -daemon, with ";
    return "One member at a time: stop it through "
        + parent.name()
        + ", and keep that from starting it again. Start it by hand as "
        + invocation.user()
        + ", with the same environment: "
        + script
        + configuration.path()
        + ". Wait until it has caught up with the others. Then run groundwork install.";
  }

  /**
   * The program's files.
   *
   * @param version of Kafka or ZooKeeper as its jar says, for example 2.8.2 or 7.4.0-ce; Apache's
   *     for a build of the same sources; null if the class path has no such jar
   * @param home the real directory above that of the main jar, for example /opt/kafka_2.13-3.9.2 or
   *     /usr/share; null likewise
   * @param jars the real paths of the jars on the class path, in its order, wildcards expanded
   * @param javaVersion JAVA_VERSION of the JDK's release file, for example 17.0.9 or 1.8.0_392;
   *     null without that file
   */
  public record Software(
      @Nullable String version,
      @Nullable String home,
      List<String> jars,
      @Nullable String javaVersion) {}

  /**
   * The configuration, as the files are now.
   *
   * @param path of server.properties or zoo.cfg: absolute, with links as the process was given them
   * @param realPath the same without links
   * @param modifiedMillis when the file was last written; 0 if it no longer exists
   * @param properties parsed as Java does and trimmed as the program does, in the order of the
   *     file; with Kafka's --override, and with the lines of ZooKeeper's dynamicConfigFile
   * @param files the text of further files by their absolute path: the JAAS file, the configuration
   *     of the log, and files that -javaagent options name
   */
  public record Configuration(
      String path,
      String realPath,
      long modifiedMillis,
      Map<String, String> properties,
      Map<String, String> files) {}

  /**
   * A data directory.
   *
   * @param property that names it: log.dirs (also for log.dir and the default), metadata.log.dir,
   *     dataDir or dataLogDir
   * @param path absolute, as the process names it
   * @param realPath the same without links
   * @param isPrivate whether the process sees another directory at this path than the machine does,
   *     as with PrivateTmp; it is then at /proc/PID/root/PATH
   * @param isOpen whether the process has a file open below it
   * @param owner name of the directory's owner, or the number if it has no name
   * @param identity the lines of meta.properties; for ZooKeeper the key myid, if it has that file
   * @param isIdLink whether myid or meta.properties is a link
   * @param otherEntries up to 20 names in it that are not the service's data, such as text logs
   */
  public record Data(
      String property,
      String path,
      String realPath,
      boolean isPrivate,
      boolean isOpen,
      String owner,
      Map<String, String> identity,
      boolean isIdLink,
      List<String> otherEntries) {}
}
