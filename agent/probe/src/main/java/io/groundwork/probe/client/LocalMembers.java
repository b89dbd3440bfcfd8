package io.groundwork.probe.client;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerProcessFinder;
import io.groundwork.agent.node.SystemCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the credentials of the broker or controller on this host: those of a process that another
 * installation runs, else those in Groundwork's files. During a take-over there are neither for a
 * moment; the last ones found apply then.
 */
final class LocalMembers {
  static final LocalMembers THIS_HOST = new LocalMembers(Path.of("/"));

  private static final String JAAS = "java.security.auth.login.config";
  private static final Pattern JAAS_OPTION =
      Pattern.compile("-D" + Pattern.quote(JAAS) + "=([^\\s\"]+)");
  private static final List<String> SERVICES = List.of("kafka", "kafka-controller");

  private final Path root;
  private final Map<String, Map<String, String>> found = new HashMap<>();
  private long version;

  LocalMembers(Path root) {
    this.root = root;
  }

  /** Returns the settings with which a client logs in at a listener. */
  synchronized Map<String, String> clientSettings(String listener) {
    Map<String, String> known = found.get(listener);
    long present = version();
    if (known != null && present == version) {
      return known;
    }
    for (MemberCredentials member : members()) {
      if (member.knows(listener)) {
        Map<String, String> settings = member.clientSettings(listener);
        if (present != version) {
          found.clear();
          version = present;
        }
        found.put(listener, settings);
        return settings;
      }
    }
    if (known == null) {
      throw new IllegalStateException(
          "no Kafka on this host has the listener " + listener + ", so there is no login for it");
    }
    return known;
  }

  /** Returns a number that changes with Groundwork's files. */
  private long version() {
    long sum = 0;
    for (String service : SERVICES) {
      sum += file(service).toFile().lastModified() + unit(service).toFile().lastModified();
    }
    return sum;
  }

  private List<MemberCredentials> members() {
    List<MemberCredentials> members = new ArrayList<>();
    try {
      for (FormerProcess process :
          new FormerProcessFinder(root, new SystemCommands()).find().processes()) {
        if (process.kind() == FormerProcess.Kind.KAFKA) {
          members.add(
              new MemberCredentials(
                  process.properties(),
                  process.invocation().systemProperty(JAAS),
                  Path.of(process.invocation().directory())));
        }
      }
      for (String service : SERVICES) {
        if (Files.isRegularFile(file(service)) && Files.isRegularFile(unit(service))) {
          members.add(own(service));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the configuration of Kafka cannot be read", e);
    }
    return members;
  }

  private MemberCredentials own(String service) throws IOException {
    Properties parsed = new Properties();
    try (InputStream in = Files.newInputStream(file(service))) {
      parsed.load(in);
    }
    Map<String, String> properties = new HashMap<>();
    parsed.forEach((name, value) -> properties.put(name.toString(), value.toString().strip()));
    Matcher jaas = JAAS_OPTION.matcher(Files.readString(unit(service)));
    return new MemberCredentials(properties, jaas.find() ? jaas.group(1) : null, root);
  }

  private Path file(String service) {
    return root.resolve(
        service.equals("kafka")
            ? "etc/kafka/server.properties"
            : "etc/kafka-controller/controller.properties");
  }

  private Path unit(String service) {
    return root.resolve("etc/systemd/system/" + service + ".service");
  }
}
