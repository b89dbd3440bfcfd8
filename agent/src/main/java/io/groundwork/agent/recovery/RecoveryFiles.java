package io.groundwork.agent.recovery;

import io.groundwork.agent.store.RecordStore;

/**
 * The directory that a host has while a recovery is unfinished. Only the presence of its entries
 * counts, so it has no format.
 */
public final class RecoveryFiles {
  public static final String DIRECTORY = RecordStore.FOLDER + "/recovery";

  /** The file that marks a host whose other services have yet to be rebuilt. */
  public static final String REBUILD = "rebuild";

  /** The file that marks a host whose new disk may have got the copy, and is not recorded yet. */
  public static final String FILLING = "filling";

  /** Has the files that arrive from another host, until they are complete. */
  public static final String STAGED = DIRECTORY + "/staged";

  /** The drop-in of kafka.service with which a combined broker runs only its controller. */
  public static final String CONTROLLER_ONLY = "groundwork-controller-only.conf";

  private RecoveryFiles() {}
}
