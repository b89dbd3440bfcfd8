package io.groundwork.agent.query;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The files with which a host proves to a ZooKeeper ensemble that it belongs to the cluster, and
 * recognizes its members. Members, brokers and Groundwork's own queries use them.
 *
 * @param service whose directory below /etc contains the files
 */
public record EnsembleIdentity(String service) {
  private static final List<EnsembleIdentity> ALL =
      List.of(
          new EnsembleIdentity("zookeeper"),
          new EnsembleIdentity("kafka"),
          new EnsembleIdentity("kafka-controller"));

  /** Precedes addresses of members whose connections are encrypted. */
  public static final String ENCRYPTED = "SSL://";

  /** Returns the path of the host's key and certificate. */
  public String keyPath() {
    return "/etc/" + service + "/zookeeper.pem";
  }

  /** Returns the path of the certificate of the authority that all members accept. */
  public String authorityPath() {
    return "/etc/" + service + "/zookeeper-authority.pem";
  }

  /** Returns the files that this host has, a whole pair first; those of a member if it has none. */
  public static EnsembleIdentity ofThisHost() {
    return among(path -> Files.exists(Path.of(path)));
  }

  static EnsembleIdentity among(Predicate<String> exists) {
    return ALL.stream()
        .filter(identity -> exists.test(identity.keyPath()))
        .sorted(Comparator.comparing(each -> !exists.test(each.authorityPath())))
        .findFirst()
        .orElse(ALL.get(0));
  }
}
