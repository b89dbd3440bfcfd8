package io.groundwork.controller.diagnosis;

/** What must be true now if a cause holds. */
public enum Symptom {
  /** A file system of the service has no room. */
  FULL,
  /** The subject, a path, is on a file system that is mounted read-only. */
  READ_ONLY,
  /** The service's user cannot read or write the subject, a path. */
  DENIED,
  /** A process listens on the subject, an address with a port. */
  LISTENING,
  /** The subject, a name, cannot be resolved. */
  UNRESOLVED,
  /** The subject, an address with a port, accepts no connection. */
  SILENT
}
