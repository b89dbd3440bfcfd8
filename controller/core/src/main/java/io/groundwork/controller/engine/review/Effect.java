package io.groundwork.controller.engine.review;

/** What a command does. Each {@link ReviewCheck} names the effects that make it necessary. */
enum Effect {
  /** Starts services with the inventory's values. */
  STARTS,
  /** Starts them with the files that they have, which must be the inventory's. */
  KEEPS_FILES,
  /** Restarts members that serve. */
  RESTARTS,
  /** Takes hosts or storage out of service. */
  STOPS,
  /** Writes the inventory's files. */
  EDITS,
  /** Takes members over, and installs only what {@code --only} selects. */
  INSTALLS,
  UNINSTALLS,
  /** Deletes or replaces something for good. */
  DELETES,
  /** Works through the API of a running cluster, whichever installation runs that. */
  ASKS_CLUSTER
}
