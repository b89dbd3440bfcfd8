package io.groundwork.agent.data;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The empty file that keeps a member's {@link DataGuard} closed once its data has been missing. The
 * first file of a restore would open it otherwise. Only a start by Groundwork, which has compared
 * the data before, deletes it.
 */
public record DataHold(String unit) {
  /** kubeadm starts the kubelet by itself, and etcd refuses incomplete files. */
  public static boolean covers(DataDirectory directory) {
    return directory.kind() == DataDirectory.Kind.MEMBER
        && !directory.unit().equals("kubelet.service");
  }

  /** Returns its place, and the one that the guard takes if the system disk cannot be written. */
  public List<String> paths() {
    return List.of(DataRecord.PATH + "-held." + unit, "/run/groundwork-data-held." + unit);
  }

  boolean isSet(NodeView node) throws IOException {
    for (String path : paths()) {
      if (node.stat(path) != null) {
        return true;
      }
    }
    return false;
  }

  public void set(Node node) throws IOException {
    RecordStore.write(node, paths().get(0), "");
  }

  /** Lets the unit start with the data that it has now. */
  public void release(Node node) throws IOException {
    new QuorumLogs(unit).forget(node);
    List<String> files = new ArrayList<>(paths());
    if (unit.equals(OffsetsAtStop.UNIT)) {
      files.add(OffsetsAtStop.OF_BROKER.file());
      files.add(CheckpointTimes.FILE);
    }
    for (String path : files) {
      if (node.stat(path) != null) {
        node.delete(path);
      }
    }
  }
}
