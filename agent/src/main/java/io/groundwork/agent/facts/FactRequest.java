package io.groundwork.agent.facts;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that the controller wants to know of a node, in addition to what all {@link Facts}
 * have. The same request later finds its answer there.
 *
 * @param <A> the type of the answer if the node has found something
 */
public sealed interface FactRequest<A> {
  /** A request that reads a path. Its file system may be dead, or hang. */
  sealed interface OfPath<A> extends FactRequest<A> {
    String path();
  }

  /** A request whose answer is a text. */
  sealed interface OfText extends FactRequest<Fact.FileText> {}

  /** What is at a path, for {@link Facts#file} and {@link Facts#smallText}. Follows no link. */
  record PathState(String path) implements OfPath<Void> {
    /** The largest file whose text is part of the answer, in bytes. */
    public static final int MAX_TEXT = 4096;

    /** Returns a list of these requests, to which others can be added. */
    public static List<FactRequest<?>> of(Collection<String> paths) {
      return paths.stream().map(PathState::new).collect(Collectors.toCollection(ArrayList::new));
    }
  }

  /** A file's whole text. It leaves the node, so do not request files with passwords or keys. */
  record WholeFile(String path) implements OfPath<Fact.FileText>, OfText {}

  /** The whole text of an operator's file, also behind a link. No report shows it. */
  record PrivateFile(String path) implements OfPath<Fact.FileText>, OfText {}

  /** The lines of a regular file that have a beginning. The others may hold secrets. */
  record FileLines(String path, String beginning) implements OfPath<Fact.FileText>, OfText {
    public static FileLines all(String path) {
      return new FileLines(path, "");
    }
  }

  /** The lines with a beginning, of each of the last 100 files in a directory. */
  record DirectoryLines(String path, String beginning) implements OfPath<Fact.DirectoryTexts> {}

  /** The matches of a pattern, one a line, in the same files. Comments are left out. */
  record DirectoryMatches(String path, String pattern) implements OfPath<Fact.DirectoryTexts> {
    /** Returns the answer, given the whole texts. */
    public Fact.DirectoryTexts select(Fact.DirectoryTexts whole) {
      Map<String, FactAnswer> selected = new TreeMap<>();
      whole
          .byPath()
          .forEach((name, file) -> {
            if (file instanceof Fact.FileText found) {
              String text = found.text().replaceAll("(?m)^\\s*[#;].*", "");
              Stream<String> matches =
                  Pattern.compile(pattern).matcher(text).results().map(MatchResult::group);
              selected.put(
                  name, new Fact.FileText(found.file(), matches.collect(Collectors.joining("\n"))));
            }
          });
      return new Fact.DirectoryTexts(selected);
    }
  }

  /** Whether a regular file can be read. Nothing of its text leaves the node. */
  record FileReadable(String path) implements OfPath<Facts.FileFact> {}

  /** Whether a user can read a regular file. */
  record UserAccess(String user, String path) implements OfPath<ReadAccess> {}

  /** The directories above a path whose modes keep a user out. The user need not exist yet. */
  record ClosedAncestors(String user, String path) implements OfPath<Fact.Names> {}

  /** What a program prints for --version, also if that is an error message. */
  record ProgramVersion(String program) implements OfText {}

  /** Those of these packages that are installed, each as its name, a blank and its version. */
  record PackageVersions(List<String> names) implements FactRequest<Fact.Names> {}

  /**
   * The services of the Kubernetes cluster that have a node port, each as NAMESPACE/NAME, a blank
   * and its first one. Absent if no API server answers this control plane.
   */
  record NodePorts() implements FactRequest<Fact.Names> {}

  /** What a disk holds. */
  record DeviceState(String path) implements OfPath<Fact.Device> {}

  /** What all block devices hold, mounted or not. */
  record DiskContents() implements FactRequest<Fact.Disks> {}

  /** Fills {@link Facts.Mount#freeInodes}. It starts a process, so only reports request it. */
  record FreeInodes() implements FactRequest<Void> {}

  /** The record of the data directories. */
  record RecordOfData() implements FactRequest<Fact.DataRecordText> {}

  /** The file system of a data directory, and whether it has files. */
  record DataState(String path) implements OfPath<Fact.Data> {}

  /** How the replicas in a stopped broker's log directory compare with its checkpoint. */
  record ReplicasOnDisk(String path) implements OfPath<Fact.Replicas> {}

  /** The replicas in a log directory that are shorter than at the broker's last stop. */
  record OutdatedReplicas(String path) implements OfPath<Fact.Names> {}

  /** The locales that systemd gives to services, now and after the next boot. */
  record Locales() implements FactRequest<Fact.Names> {}

  /** Whether the process of a unit hangs. The controller answers this, after several looks. */
  record Hang(String unit) implements FactRequest<HungProcess> {}

  /** The MAC address of the network card with an IP address or a name. */
  record NetworkCard(String address) implements FactRequest<Fact.Card> {}

  /**
   * The names of the machine.
   *
   * @param asksResolver whether the resolver is asked if /etc/hosts lacks a hostname without a
   *     domain
   */
  record MachineNames(boolean asksResolver) implements FactRequest<OwnNames> {}
}
