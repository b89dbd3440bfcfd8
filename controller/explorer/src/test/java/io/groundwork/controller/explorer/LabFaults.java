package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.Violation.Check;
import io.groundwork.controller.lab.ClonedHost;
import io.groundwork.controller.lab.Lab;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Causes faults on the lab's hosts, and repairs the hardware afterwards. */
final class LabFaults implements AutoCloseable {
  /** As after a boot without the disk, systemd tries to start the broker. */
  private static final String UNMOUNT =
      """
      systemctl stop kafka
      dir=$(sed -nE 's/^log.dirs=([^,]+).*/\\1/p' /etc/kafka/server.properties)
      echo "$dir" >/root/mount-point
      mv "$dir" /root/disk
      mkdir "$dir"
      chown --reference=/root/disk "$dir"
      if systemctl start kafka; then
        for _ in {1..60}; do
          [ ! -e "$dir/meta.properties" ] && systemctl -q is-active kafka || break
          sleep 1
        done
      fi
      """;

  /** The disk stays away if the broker has new data in its place. */
  private static final String MOUNT =
      """
      dir=$(cat /root/mount-point)
      if [ -e "$dir/meta.properties" ]; then rm -r /root/disk; echo replaced; else rm -rf "$dir"; mv /root/disk "$dir"; fi
      """;

  private static final String EMPTY =
      """
      systemctl stop kafka
      for dir in $(sed -n 's/^log.dirs=//p' /etc/kafka/server.properties | tr , ' '); do find "$dir" -mindepth 1 -delete; done
      """;

  private static final String EMPTY_METADATA =
      """
      unit=zookeeper file=/etc/zookeeper/zoo.cfg
      ! systemctl -q is-active kafka-controller || unit=kafka-controller file=/etc/kafka-controller/controller.properties
      systemctl kill -s KILL $unit
      systemctl stop $unit
      for dir in $(sed -nE 's/^(log.dirs|dataDir|dataLogDir)=//p' $file); do find "$dir" -mindepth 1 -delete; done
      """;

  private static final String DAMAGE =
      """
      systemctl kill -s KILL kafka
      systemctl stop kafka
      find $(sed -n 's/^log.dirs=//p' /etc/kafka/server.properties | tr , ' ') -path '*/orders-[0-9]/partition.metadata' -exec truncate -s 0 {} ';' -quit
      systemctl start kafka
      """;

  /** Each kind of fault has its own table. */
  private static final String FILTER =
      """
      if ! command -v nft; then
        sources=/etc/apt/sources.list.d/lab.sources
        sed -i /^Enabled/s/no/yes/ $sources
        apt-get -qq update
        apt-get -qq install -y nftables
        sed -i /^Enabled/s/yes/no/ $sources
      fi
      nft add table inet %1$s
      nft add chain inet %1$s input '{type filter hook input priority 0;}'
      nft add rule inet %1$s input iif != lo %2$s
      """;

  private static final String REJECT =
      "tcp dport '{9092,9094,9095,9192,9194,9195}' tcp flags == syn reject with icmpx admin-prohibited";

  private static final String FILL =
      """
      cp -a /etc/kafka /root/files
      mount -t tmpfs -o size=1m,mode=755 tmpfs /etc/kafka
      cp -aT /root/files /etc/kafka
      rm -r /root/files
      fallocate -l $(($(stat -f -c '%a * %S' /etc/kafka))) /etc/kafka/.filler
      """;

  private static final String FREE =
      """
      rm /etc/kafka/.filler
      cp -a /etc/kafka /root/files
      umount -l /etc/kafka
      find /etc/kafka -mindepth 1 -delete
      cp -aT /root/files /etc/kafka
      rm -r /root/files
      """;

  /** An agent that has lost its run finishes its resource, and holds the lock until then. */
  private static final String IS_IDLE =
      """
      ! grep -qs '/var/lib/groundwork/agen[t]' /proc/[0-9]*/cmdline && systemctl is-system-running | grep -qE 'running|degraded'
      """;

  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(7);

  private final Lab lab;
  private final Connections connections;
  private @Nullable ShareReader shareReader;

  LabFaults(Lab lab, Connections connections) {
    this.lab = lab;
    this.connections = connections;
  }

  void cause(Fault fault) {
    String host = fault.host();
    switch (fault.type()) {
      case KILL -> throw new IllegalArgumentException("KILL needs an event");
      case POWER, LOSS -> lab.kill(host);
      case NETWORK -> lab.disconnect(host);
      case WIPE -> lab.script("reimage", host).expectExit(0);
      case UNMOUNT -> lab.asRoot(host, UNMOUNT);
      case EMPTY -> lab.asRoot(host, EMPTY);
      case LOST_QUORUM ->
          LabCluster.HOSTS.subList(0, 3).stream()
              .filter(other -> !other.equals(host))
              .forEach(other -> lab.asRoot(other, EMPTY_METADATA));
      case STOP -> lab.asRoot(host, "systemctl stop kafka");
      case FREEZE -> lab.asRoot(host, "systemctl kill -s STOP kafka");
      case CRASH -> lab.asRoot(host, "systemctl kill -s KILL kafka");
      case DAMAGE -> lab.asRoot(host, DAMAGE);
      case CLONE -> {
        String next = LabCluster.HOSTS.get((LabCluster.HOSTS.indexOf(host) + 1) % 3);
        new ClonedHost(lab, host).from(next).boot();
      }
      case REJECT -> lab.asRoot(host, FILTER.formatted(fault.type(), REJECT));
      case MTU ->
          lab.asRoot(
              host, FILTER.formatted(fault.type(), "tcp dport != 22 meta length gt 1400 drop"));
      case SHARE_GROUP -> shareReader = new ShareReader(connections.preferringTls(), "archive");
      case FULL_DISK -> lab.asRoot(host, FILL);
      case FILE_EDIT ->
          lab.asRoot(host, "echo num.replica.fetchers=2 >>/etc/kafka/server.properties");
      case TOPIC_EDIT -> {
        try (KafkaView kafka = new KafkaView(connections.preferringTls())) {
          kafka.setTopicProperty("orders", "retention.ms", "999999999");
        }
      }
    }
    if (fault.second() != null) {
      cause(fault.second());
    }
  }

  void repair(Step step, RunResult result) throws InterruptedException {
    boolean hasLostHost = false;
    for (Fault fault = step.fault(); fault != null; fault = fault.second()) {
      repair(fault, step, result);
      hasLostHost |= fault.type() == Fault.Type.LOSS;
    }
    if (hasLostHost) {
      // This writes the present host keys to known_hosts, and needs all hosts.
      lab.script("up").expectExit(0);
    }
    awaitIdleHosts();
  }

  private void repair(Fault fault, Step step, RunResult result) {
    String host = fault.host();
    switch (fault.type()) {
      case POWER -> lab.start(host);
      case NETWORK -> lab.reconnect(host);
      case LOSS -> lab.script(result.exit() == 0 ? "reimage" : "start", host).expectExit(0);
      case UNMOUNT -> {
        if (lab.asRoot(host, MOUNT).equals("replaced") && !step.runs("rebuild --host " + host)) {
          throw new Violation(
              Check.DATA, "the broker on " + host + " took an empty mount point for its data");
        }
      }
      case FULL_DISK -> lab.asRoot(host, FREE);
      case REJECT, MTU -> lab.asRoot(host, "nft delete table inet " + fault.type());
      case SHARE_GROUP -> {
        if (step.runs("remove --topic archive") && result.exit() == 0) {
          throw new Violation(Check.DATA, "archive was deleted while a share group read it");
        }
      }
      case KILL,
          WIPE,
          EMPTY,
          LOST_QUORUM,
          STOP,
          FREEZE,
          CRASH,
          DAMAGE,
          CLONE,
          FILE_EDIT,
          TOPIC_EDIT -> {}
    }
  }

  @Override
  public void close() {
    if (shareReader != null) {
      shareReader.close();
    }
  }

  private void awaitIdleHosts() throws InterruptedException {
    Instant deadline = Instant.now().plus(IDLE_TIMEOUT);
    for (String host : LabCluster.HOSTS) {
      while (lab.script("enter", host, "bash", "-c", IS_IDLE).exit() != 0) {
        if (Instant.now().isAfter(deadline)) {
          throw new Violation(Check.EXIT, host + " still runs an agent, or does not boot");
        }
        Thread.sleep(1000);
      }
    }
  }
}
