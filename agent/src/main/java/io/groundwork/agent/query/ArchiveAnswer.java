package io.groundwork.agent.query;

import io.groundwork.agent.resource.archive.ArchiveInfo;
import java.util.function.Function;

/** What a host has found in an archive that it has downloaded. */
public sealed interface ArchiveAnswer extends Answer {

  /** Returns the verified archive, or throws what is made from the other digest or the damage. */
  default Verified verified(
      Function<String, RuntimeException> otherDigest, Function<String, RuntimeException> damaged) {
    if (this instanceof Verified verified) {
      return verified;
    }
    throw this instanceof OtherDigest other
        ? otherDigest.apply(other.seen())
        : damaged.apply(((Damaged) this).why());
  }

  /** The archive has its digest, this size in bytes, and these contents. */
  record Verified(long size, ArchiveInfo info) implements ArchiveAnswer {}

  /** The download has this digest instead of the expected one. */
  record OtherDigest(String seen) implements ArchiveAnswer {}

  /** The download has its digest, but cannot be read as an archive. */
  record Damaged(String why) implements ArchiveAnswer {}
}
