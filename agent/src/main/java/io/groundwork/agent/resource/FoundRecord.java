package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.takeover.FormerOwner;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a node had before an install, by the path of a directory or the name of a unit. */
public record FoundRecord(Map<String, Entry> entries) {
  public static final String PATH = RecordKind.FOUND.path();

  /** The names are part of the format. */
  public enum State {
    /** There is no entry: no install has touched it, or one of an earlier release. */
    UNKNOWN,
    /** The directory did not exist, or the unit was off. */
    OWN,
    /** It is the operator's, and nothing is to be restored. */
    KEPT,
    /** The directory had another owner, group or mode. */
    CHANGED,
    ENABLED,
    RUNNING,
    ENABLED_RUNNING;

    public boolean ran() {
      return this == RUNNING || this == ENABLED_RUNNING;
    }
  }

  /** Only a changed directory has owners: the former one, and the one that was set. */
  public record Entry(State state, List<FormerOwner> owners) {}

  public static FoundRecord parse(String text) throws IOException {
    Map<String, Entry> entries = new TreeMap<>();
    for (String line : text.isEmpty() ? List.<String>of() : RecordKind.FOUND.lines(text)) {
      try {
        String[] fields = line.split("\t", -1);
        List<FormerOwner> owners = Stream.of(fields).skip(2).map(FormerOwner::parse).toList();
        entries.put(fields[0], new Entry(State.valueOf(fields[1]), owners));
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        throw new IOException("it is damaged; delete it, and reset restores no service or mode", e);
      }
    }
    return new FoundRecord(entries);
  }

  static FoundRecord read(NodeView node) throws IOException {
    return RecordStore.read(node, PATH, FoundRecord::parse).orElse(new FoundRecord(Map.of()));
  }

  public State state(String name) {
    return entry(name).state();
  }

  /** After a release without this record, what exists may be that release's work. */
  public boolean isInherited(boolean hasOtherRecords) {
    return entries.isEmpty() ? hasOtherRecords : state(RecordStore.FOLDER) == State.KEPT;
  }

  Entry entry(String name) {
    return entries.getOrDefault(name, new Entry(State.UNKNOWN, List.of()));
  }

  /** Records that a directory is about to be created, or to get another owner or mode. */
  static void beforeChange(Node node, String path, @Nullable PathStatus seen, FormerOwner wanted)
      throws IOException {
    Entry entry = read(node).entry(path);
    if (!node.isFile(PATH) || path.startsWith(RecordStore.FOLDER) || entry.state() == State.OWN) {
      return;
    }
    if (seen == null) {
      put(node, Map.of(path, State.OWN));
    } else {
      FormerOwner former = entry.owners().stream().findFirst().orElse(FormerOwner.of(seen));
      put(node, Map.of(path, State.CHANGED), former, wanted);
    }
  }

  static synchronized void put(Node node, Map<String, State> states, FormerOwner... owners)
      throws IOException {
    Map<String, Entry> all = new TreeMap<>(read(node).entries);
    states.forEach((name, state) -> all.put(name, new Entry(state, List.of(owners))));
    all.values().removeIf(entry -> entry.state() == State.UNKNOWN);
    StringBuilder text = new StringBuilder(RecordKind.FOUND.text("what install found.", List.of()));
    all.forEach((name, entry) -> {
      text.append(name).append('\t').append(entry.state());
      entry.owners().forEach(owner -> text.append('\t').append(owner));
      text.append('\n');
    });
    RecordStore.write(node, PATH, text.toString());
  }
}
