package io.groundwork.agent.resource.packages;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.InstalledPackage;
import io.groundwork.agent.resource.files.SavedState;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Records which packages an installation has added to a node, so that they can be removed later.
 * Each line is one of these: {@code wants NAME} is about to be installed (left over if a run was
 * interrupted), {@code put NAME} was installed, {@code held NAME} is held by Groundwork, {@code
 * lost NAME} was removed by the package manager because of a conflict, {@code was NAME VERSION} was
 * there in another version, {@code key ID} was added to the keyring of the package manager.
 */
public final class PackageRecord {
  private static final String WANTS = "wants ";
  private static final String PUT = "put ";
  private static final String HELD = "held ";
  private static final String LOST = "lost ";
  private static final String WAS = "was ";
  private static final String KEY = "key ";

  private final String name;
  private final Set<String> lines;

  private PackageRecord(String name, Set<String> lines) {
    this.name = name;
    this.lines = lines;
  }

  /**
   * Reads the record.
   *
   * @param owner the component that needed the packages
   */
  public static PackageRecord of(NodeView node, String owner) throws IOException {
    String name = "packages-" + owner;
    String text = SavedState.read(node, name);
    return new PackageRecord(
        name, new LinkedHashSet<>(text == null ? List.of() : text.lines().toList()));
  }

  public boolean isEmpty() {
    return lines.isEmpty();
  }

  /**
   * Returns the packages that were installed for the component, whether they are still there or
   * not.
   */
  public List<String> installedPackages() {
    Set<String> put = new LinkedHashSet<>(all(PUT));
    put.addAll(all(WANTS));
    return List.copyOf(put);
  }

  public List<String> held() {
    return all(HELD);
  }

  public List<String> lost() {
    return all(LOST);
  }

  /** Returns the keys that rpm trusts because of the installation. */
  public List<String> keys() {
    return all(KEY);
  }

  /** Returns the names and former versions of packages that were there before. */
  public List<String> formerVersions() {
    return all(WAS);
  }

  private List<String> all(String word) {
    return lines.stream()
        .filter(line -> line.startsWith(word))
        .map(line -> line.substring(word.length()))
        .toList();
  }

  /** Records that a transaction is about to begin. */
  public void beginTransaction(Node node, Collection<String> names) throws IOException {
    List<InstalledPackage> there = node.packages(names).installed();
    Set<String> known = new HashSet<>(installedPackages());
    formerVersions().forEach(one -> known.add(one.substring(0, one.indexOf(' '))));
    for (String one : names) {
      List<InstalledPackage> old = there.stream().filter(p -> p.name().equals(one)).toList();
      if (old.isEmpty()) {
        lines.add(WANTS + one);
      } else if (!known.contains(one)) {
        old.forEach(p -> lines.add(WAS + one + " " + p.version()));
      }
    }
    write(node);
  }

  /**
   * Records the result of a transaction, even if it failed.
   *
   * @param brought packages that it should have installed, according to the package manager
   * @param taken packages that it should have removed
   */
  public void endTransaction(Node node, Collection<String> brought, Collection<String> taken)
      throws IOException {
    Set<String> came = new LinkedHashSet<>(all(WANTS));
    came.addAll(brought);
    came.retainAll(there(node, came));
    Set<String> lost = new LinkedHashSet<>(taken);
    lost.removeAll(there(node, lost));
    lines.removeIf(line -> line.startsWith(WANTS));
    came.forEach(one -> lines.add(PUT + one));
    lost.forEach(one -> lines.add(LOST + one));
    write(node);
  }

  private static Set<String> there(Node node, Collection<String> names) throws IOException {
    Set<String> there = new HashSet<>();
    node.packages(names).installed().forEach(one -> there.add(one.name()));
    return there;
  }

  /** Records keys that were added to the keyring. */
  public void trust(Node node, Collection<String> ids) throws IOException {
    if (!ids.isEmpty()) {
      ids.forEach(one -> lines.add(KEY + one));
      write(node);
    }
  }

  /** Records packages that are about to be held. */
  public void hold(Node node, Collection<String> names) throws IOException {
    names.forEach(one -> lines.add(HELD + one));
    write(node);
  }

  /**
   * Returns whether the record has more than the packages that stay and the holds that are kept.
   */
  public boolean hasOtherEntries(Set<String> stay, Collection<String> keep) {
    return !lines.equals(rest(stay, keep));
  }

  /** Records that everything except these packages and holds was reverted. */
  public void retain(Node node, Set<String> stay, Collection<String> keep) throws IOException {
    Set<String> rest = rest(stay, keep);
    lines.clear();
    lines.addAll(rest);
    write(node);
  }

  private Set<String> rest(Set<String> stay, Collection<String> keep) {
    Set<String> rest = new LinkedHashSet<>();
    stay.forEach(one -> rest.add(PUT + one));
    held().stream().filter(keep::contains).forEach(one -> rest.add(HELD + one));
    return rest;
  }

  private void write(Node node) throws IOException {
    if (lines.isEmpty()) {
      SavedState.delete(node, name);
    } else {
      SavedState.write(node, name, String.join("\n", lines) + "\n");
    }
  }
}
