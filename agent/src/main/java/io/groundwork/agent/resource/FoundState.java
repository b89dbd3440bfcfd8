package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.resource.FoundRecord.State;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.Systemctl;
import io.groundwork.agent.resource.takeover.DataOwner;
import io.groundwork.agent.resource.takeover.FormerOwner;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The entries of the {@link FoundRecord}, which are written before a run begins.
 *
 * @param units those that the run starts, enables or stops
 * @param unitFiles the units whose files it writes
 */
public record FoundState(List<String> directories, List<String> units, List<String> unitFiles)
    implements Resource {

  @Override
  public String id() {
    return "file " + FoundRecord.PATH;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return unrecorded(node).isEmpty() ? Drift.NONE : Drift.of("record", "", "complete");
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    FoundRecord.put(node, unrecorded(node));
  }

  private Map<String, State> unrecorded(NodeView node) throws IOException {
    FoundRecord record = FoundRecord.read(node);
    boolean isInherited =
        record.isInherited(
            node.isFile(RecordKind.CLUSTER.path()) || node.isDirectory(RecordStore.STARTED));
    Map<String, State> states = new TreeMap<>();
    states.put(RecordStore.FOLDER, isInherited ? State.KEPT : State.OWN);
    for (String path : directories) {
      if (record.state(path) != State.UNKNOWN || path.startsWith(RecordStore.FOLDER)) {
        continue;
      }
      if (node.stat(path) == null) {
        states.put(path, State.OWN);
      } else if (!isInherited && node.isDirectory(path) && node.list(path).isEmpty()) {
        states.put(path, State.KEPT);
      }
    }
    for (String unit : units) {
      if (record.state(unit) == State.UNKNOWN || record.state(unit) == State.KEPT) {
        boolean mayBeOwn = unitFiles.contains(unit) || record.entries().isEmpty();
        boolean isOwn = (isInherited && mayBeOwn) || Systemctl.isGroundworks(node, unit);
        states.put(unit, isOwn ? State.OWN : state(node.unit(unit)));
      }
    }
    states.entrySet().removeIf(each -> each.getValue() == record.state(each.getKey()));
    return states;
  }

  private static State state(UnitState unit) {
    if (unit.enabled().equals("enabled")) {
      return unit.active().equals("active") ? State.ENABLED_RUNNING : State.ENABLED;
    }
    return unit.active().equals("active") ? State.RUNNING : State.OWN;
  }

  /** A directory with its former owner and mode, unless the operator has changed them since. */
  public record DirectoryRestored(String path, boolean data) implements Resource {
    @Override
    public String id() {
      return "former owner and mode of " + path;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      List<FormerOwner> owners = FoundRecord.read(node).entry(path).owners();
      PathStatus seen = node.stat(path);
      if (owners.isEmpty() || seen == null || !FormerOwner.of(seen).equals(owners.get(1))) {
        return Drift.NONE;
      }
      // Data stay with their user: the next install would refuse them otherwise.
      return data && seen.uid() != owners.get(0).uid() && !DataOwner.isEmpty(node, path)
          ? Drift.NONE
          : Drift.of("uid, gid and mode", owners.get(1).toString(), owners.get(0).toString());
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      FoundRecord.read(node).entry(path).owners().get(0).restore(node, path);
      FoundRecord.put(node, Map.of(path, State.KEPT));
    }
  }

  /** A unit that is enabled and runs as it was found. It restarts if its files were restored. */
  public record UnitRestored(String unit, boolean restarts) implements Resource {
    @Override
    public String id() {
      return "former state of " + unit;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      State found = FoundRecord.read(node).state(unit);
      return found == State.UNKNOWN || found == State.KEPT
          ? Drift.NONE
          : Drift.of("state", "", found.ran() ? "running" : "stopped");
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      State found = FoundRecord.read(node).state(unit);
      boolean returns = found != State.OWN && node.unit(unit).load().equals("loaded");
      if (returns) {
        Systemctl.run(node, found == State.RUNNING ? "disable" : "enable", unit);
      }
      if (returns && found.ran()) {
        Systemctl.run(node, restarts ? "restart" : "start", unit);
      }
      FoundRecord.put(node, Map.of(unit, returns ? State.KEPT : State.UNKNOWN));
    }
  }
}
