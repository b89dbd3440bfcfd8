package io.groundwork.agent.resource.files;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Records the state of a node before Groundwork first changed it, in files that only root can read.
 * The state is saved before the change, so that an interrupted run loses nothing. It is saved only
 * once, so that a later run does not mistake changes by Groundwork for the original state.
 */
public final class SavedState {
  private static final String DIRECTORY = RecordStore.FOLDER + "/before/";
  private static final int MOST = 4 << 20;

  private SavedState() {}

  /** Returns the saved state; null if there is none. */
  public static @Nullable String read(NodeView node, String what) throws IOException {
    try {
      return new String(node.read(DIRECTORY + what, MOST), StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** Saves the state, unless one is saved already. */
  public static void saveIfAbsent(Node node, String what, String state) throws IOException {
    if (read(node, what) == null) {
      write(node, what, state);
    }
  }

  /** Saves the state, replacing an earlier one. */
  public static void write(Node node, String what, String state) throws IOException {
    RecordStore.create(node, DIRECTORY + what, state.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Deletes the saved state after it was restored. */
  public static void delete(Node node, String what) throws IOException {
    node.deleteIfPresent(DIRECTORY + what);
  }
}
