package io.groundwork.agent.query;

import io.groundwork.agent.resource.archive.ArchiveInfo;

/** What a host has found in an archive that it has downloaded. */
public sealed interface ArchiveAnswer extends Answer {

  /** The archive has its digest, this size in bytes, and these contents. */
  record Verified(long size, ArchiveInfo info) implements ArchiveAnswer {}

  /** The download has this digest instead of the expected one. */
  record OtherDigest(String seen) implements ArchiveAnswer {}

  /** The download has its digest, but cannot be read as an archive. */
  record Damaged(String why) implements ArchiveAnswer {}
}
