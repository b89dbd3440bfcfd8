package io.groundwork.controller.command.init;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.ssh.SshInspector.ShellReport;
import io.groundwork.inventory.NamedHost;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A machine as inspect.sh describes it. Sizes are in bytes. */
record InspectedHost(NamedHost named, ShellReport report) {

  /** Whether a service can keep data on a file system. */
  enum VolumeState {
    USABLE,
    READ_ONLY,
    TEMPORARY,
    CLOSED
  }

  record MountedVolume(String path, long free, VolumeState state) {}

  record UnusedDisk(String device, long size) {}

  String name() {
    return named.name();
  }

  int cores() {
    return Integer.parseInt(required("cores (\\d{1,6})").get(0).group(1));
  }

  /** Returns the machine's memory, or the lower limit of a container. */
  long memory() {
    return required("memory (\\d{1,18})").stream()
        .mapToLong(line -> number(line, 1))
        .min()
        .orElseThrow();
  }

  /** Returns the file system of /var/lib. */
  MountedVolume defaultVolume() {
    Matcher line = required("default (\\d{1,18}) (/.*)").get(0);
    return new MountedVolume(line.group(2), number(line, 1), VolumeState.USABLE);
  }

  List<MountedVolume> volumes() {
    return lines("mount (USABLE|READ_ONLY|TEMPORARY|CLOSED) (\\d{1,18}) (/.*)")
        .map(line ->
            new MountedVolume(line.group(3), number(line, 2), VolumeState.valueOf(line.group(1))))
        .toList();
  }

  List<UnusedDisk> blankDisks() {
    return unused("blank (\\d{1,18}) (/\\S+)");
  }

  /** Returns LVM's volume groups that have 1 GB or more outside of their volumes. */
  List<UnusedDisk> freeVolumeGroups() {
    return unused("group (\\d{10,18}) (\\S+)");
  }

  private List<UnusedDisk> unused(String pattern) {
    return lines(pattern).map(line -> new UnusedDisk(line.group(2), number(line, 1))).toList();
  }

  boolean runs(String product) {
    return report.lines().contains("runs " + product);
  }

  /** Checks whether firewalld runs, with a default zone that does not accept everything. */
  boolean filtersClients() {
    return report.lines().contains("firewalld filters");
  }

  /** Returns the name of the cluster that Groundwork has installed here. */
  Optional<String> cluster() {
    return values("cluster").findFirst();
  }

  /** Returns the address from which sshd saw the login come. */
  Optional<String> sshClient() {
    return routable(0);
  }

  /** Returns the address at which sshd took the login. */
  Optional<String> sshServer() {
    return routable(2);
  }

  /** Checks whether the machine has just one address besides its local ones, counting IPv6. */
  boolean hasSingleAddress() {
    return values("address").distinct().count() == 1;
  }

  boolean hasAddress(String address) {
    return Stream.concat(values("address"), sshServer().stream())
        .anyMatch(own -> IpAddresses.isSameAddress(own, address));
  }

  /** Returns the addresses that a name has on this machine. */
  Stream<String> resolve(String name) {
    return IpAddresses.isLiteral(name) ? Stream.of(name) : values("resolves " + name);
  }

  private Optional<String> routable(int field) {
    return Stream.of(report.sshConnection().split(" ", -1))
        .skip(field)
        .findFirst()
        .filter(
            address -> IpAddresses.isLiteral(address) && !address.matches("127\\..*|::1|fe80:.*"));
  }

  private Stream<String> values(String fact) {
    return lines(Pattern.quote(fact) + " (\\S+)").map(line -> line.group(1));
  }

  private List<Matcher> required(String pattern) {
    List<Matcher> found = lines(pattern).toList();
    if (found.isEmpty()) {
      throw new SessionException(
          name(),
          "not inspected",
          "it did not report its cores, memory and free space",
          "Check that nproc, df and /proc/meminfo work there, or run init without --inspect.");
    }
    return found;
  }

  private Stream<Matcher> lines(String pattern) {
    return report.lines().stream().map(Pattern.compile(pattern)::matcher).filter(Matcher::matches);
  }

  private static long number(Matcher line, int group) {
    return Long.parseLong(line.group(group));
  }
}
