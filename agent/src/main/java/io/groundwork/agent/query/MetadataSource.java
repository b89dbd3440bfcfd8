package io.groundwork.agent.query;

/**
 * Where a cluster keeps the state of its brokers and partitions.
 *
 * @param zookeeper ZooKeeper connect string without a chroot, in the format of {@link
 *     NodeQuery.ZkTree}; empty if the cluster runs without ZooKeeper
 * @param chroot path of the cluster's data in ZooKeeper; empty for the root
 * @param brokers host:port of the brokers, separated by commas, which are asked if there is no
 *     ZooKeeper; otherwise empty
 */
public record MetadataSource(String zookeeper, String chroot, String brokers) {

  public static MetadataSource ofZooKeeper(String connect, String chroot) {
    return new MetadataSource(connect, chroot, "");
  }

  public static MetadataSource ofBrokers(String brokers) {
    return new MetadataSource("", "", brokers);
  }

  public boolean isZooKeeper() {
    return !zookeeper.isEmpty();
  }
}
