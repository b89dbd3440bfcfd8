package io.groundwork.agent.download;

import org.jspecify.annotations.Nullable;

/**
 * An archive that a host downloads itself.
 *
 * @param proxy the host's; null for a direct connection
 * @param algorithm sha256 or sha512
 * @param digest lower-case hex
 * @param size in bytes; null until a host has read the archive
 */
public record HostDownload(
    ArchiveUrl source,
    @Nullable HttpProxy proxy,
    String algorithm,
    String digest,
    @Nullable Long size) {}
