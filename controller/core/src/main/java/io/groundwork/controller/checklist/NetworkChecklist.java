package io.groundwork.controller.checklist;

import com.google.auto.service.AutoService;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;

/** The checks of names, addresses, ports and connections, which several components share. */
@AutoService(Checklist.class)
public final class NetworkChecklist implements Checklist {
  public static final Check ADDRESS_HERE =
      Check.of(
          "address-here",
          "the machine [does not have the inventory's address](docs/reference/review.md#identity-of-the-machine)");
  public static final Check CANONICAL_NAME =
      Check.of(
          "canonical-name",
          "warning: Groundwork's line in `/etc/hosts` changes `hostname -f`. `baseline.canonical_name` decides");
  public static final Check CONNECTION =
      Check.of(
          "connection",
          "a host [cannot connect](docs/reference/check.md#details-of-some-checks) to a port that it will need");
  public static final Check FIREWALL =
      Check.of(
              "firewall",
              "a firewall [may block](docs/reference/check.md#details-of-some-checks) the cluster's connections, or nothing enforces `baseline.clients` or `monitors`")
          .acceptable();
  public static final Check HOSTNAME_UNIQUE =
      Check.of("hostname-unique", "two machines have the same hostname");
  public static final Check LISTEN_ADDRESS =
      Check.of(
              "listen-address",
              "a member [listens only on loopback](docs/guides/other-programs.md), not where it is advertised")
          .reportedBy("`verify`, `status`, `install`");
  public static final Check MACHINE_UNIQUE =
      Check.of(
          "machine-unique",
          "two hosts are the same machine, or clones with the same machine-id, MAC address or product_uuid");
  public static final Check MTU =
      Check.of(
          "mtu", "a connection opens, but 16 kB do not arrive. Needs a free port, or one of Kafka");
  public static final Check OWN_NAME =
      Check.of(
          "own-name",
          "the machine's hostname does not resolve, resolves to loopback or another machine, or resolves slowly; `install` fixes it if `address` is an IP address. With a DNS name as `address`, [loopback is allowed](docs/reference/nodes.md#files). Only a warning for an adopted member");
  public static final Check PEER_ADDRESSES =
      Check.of(
          "peer-addresses",
          "the inventory gives a host by name, and another host cannot resolve that name");
  public static final Check PEER_NAMES =
      Check.of(
          "peer-names",
          "a host's name resolves to another address than the inventory's; `install` fixes it");
  public static final Check PORT_FREE =
      Check.of("port-free", "another process uses a planned port; the check names the process");
  public static final Check PRIVILEGED_PORT =
      Check.of(
          "privileged-port",
          "Kafka or ZooKeeper gets a port below 1024, which its user may not open");
  public static final Check RESOLVER =
      Check.of(
          "resolver",
          "the lookup of an unknown name takes more than a second: no name server answers, and every such lookup waits");
  public static final Check REVERSE_NAME =
      Check.of(
          "reverse-name", "information: the name of the address, and how long the lookup took");

  @Override
  public String title() {
    return "Names, ports and connections";
  }
}
