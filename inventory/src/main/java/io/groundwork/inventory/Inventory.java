package io.groundwork.inventory;

import io.groundwork.inventory.tree.InventoryContent;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A valid inventory.
 *
 * @param file path of the file, or of the first one if there are several; relative paths in the
 *     inventory start at its directory
 * @param cluster the cluster's name
 * @param hosts by name, in the order of the file; the order has no meaning
 * @param secrets all secret texts that were filled in, which must be masked in all output
 * @param programs what reads the stored secrets in this run, also those of other inventories
 * @param content what the files say, for a comparison with earlier inventories
 * @param reinstated the users whose retired password the command line asks for
 * @param keepsStages whether the run leaves a migration or a change of TLS where it stands
 * @param keepsDefaults whether the run leaves the cluster what it has, where install would bring a
 *     safer default: the rights of clients without a login, and the replicas of new topics
 * @param bundle the folder that replaces all downloads
 */
public record Inventory(
    Path file,
    String cluster,
    Map<String, Host> hosts,
    List<Secret> secrets,
    SecretPrograms programs,
    InventoryContent content,
    Set<String> reinstated,
    boolean keepsStages,
    boolean keepsDefaults,
    @Nullable Path bundle,
    KeyAccess keys) {

  public Inventory {
    hosts = new HostMap(hosts);
  }

  /** Creates an inventory as its files have it. */
  public Inventory(
      Path file,
      String cluster,
      Map<String, Host> hosts,
      List<Secret> secrets,
      SecretPrograms programs,
      InventoryContent content) {
    this(
        file,
        cluster,
        hosts,
        secrets,
        programs,
        content,
        Set.of(),
        false,
        false,
        null,
        KeyAccess.ALL);
  }

  /** Creates an inventory that may not run programs. */
  public Inventory(Path file, String cluster, Map<String, Host> hosts, List<Secret> secrets) {
    this(file, cluster, hosts, secrets, SecretPrograms.NONE, InventoryContent.NONE);
  }

  /** Returns the inventory with only the matching hosts, in the same order. */
  public Inventory filter(Predicate<Host> wanted) {
    Map<String, Host> left = new LinkedHashMap<>(hosts);
    left.values().removeIf(wanted.negate());
    return new Inventory(
        file,
        cluster,
        left,
        secrets,
        programs,
        content,
        reinstated,
        keepsStages,
        keepsDefaults,
        bundle,
        keys);
  }

  /** Returns the inventory with the host of the same name replaced. */
  public Inventory with(Host host) {
    Map<String, Host> all = new LinkedHashMap<>(hosts);
    all.put(host.name(), host);
    return new Inventory(
        file,
        cluster,
        all,
        secrets,
        programs,
        content,
        reinstated,
        keepsStages,
        keepsDefaults,
        bundle,
        keys);
  }

  /** Returns the inventory with each host changed; this one if none differs. */
  public Inventory withHosts(UnaryOperator<Host> change) {
    Map<String, Host> all = new LinkedHashMap<>(hosts);
    all.replaceAll((_, host) -> change.apply(host));
    return all.equals(hosts)
        ? this
        : new Inventory(
            file,
            cluster,
            all,
            secrets,
            programs,
            content,
            reinstated,
            keepsStages,
            keepsDefaults,
            bundle,
            keys);
  }

  /** Returns the inventory in which these users get their retired password back. */
  public Inventory reinstating(Set<String> users) {
    return new Inventory(
        file,
        cluster,
        hosts,
        secrets,
        programs,
        content,
        users,
        keepsStages,
        keepsDefaults,
        bundle,
        keys);
  }

  /** Returns the inventory with {@link #keepsStages}. */
  public Inventory keepingStages() {
    return new Inventory(
        file,
        cluster,
        hosts,
        secrets,
        programs,
        content,
        reinstated,
        true,
        keepsDefaults,
        bundle,
        keys);
  }

  /** Returns the inventory with {@link #keepsDefaults}. */
  public Inventory keepingDefaults() {
    return keepsDefaults
        ? this
        : new Inventory(
            file,
            cluster,
            hosts,
            secrets,
            programs,
            content,
            reinstated,
            keepsStages,
            true,
            bundle,
            keys);
  }

  public Inventory withBundle(@Nullable Path folder) {
    Path dir = folder == null ? null : folder.toAbsolutePath();
    return new Inventory(
        file,
        cluster,
        hosts,
        secrets,
        programs,
        content,
        reinstated,
        keepsStages,
        keepsDefaults,
        dir,
        keys);
  }

  public Inventory withKeys(KeyAccess other) {
    return other == keys
        ? this
        : new Inventory(
            file,
            cluster,
            hosts,
            secrets,
            programs,
            content,
            reinstated,
            keepsStages,
            keepsDefaults,
            bundle,
            other);
  }

  /** Returns the hosts that have a component, in the order of the file. */
  public List<Host> with(String component) {
    return ((HostMap) hosts)
        .once(
            component,
            () -> List.copyOf(hosts.values().stream().filter(h -> h.has(component)).toList()));
  }

  /**
   * Returns the result of a function, which is computed once for this inventory.
   *
   * @param function a constant, because it is the key of the result
   */
  public <T> T once(Function<Inventory, T> function) {
    return ((HostMap) hosts).once(function, () -> function.apply(this));
  }
}
