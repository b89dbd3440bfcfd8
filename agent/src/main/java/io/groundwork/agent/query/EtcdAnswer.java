package io.groundwork.agent.query;

import io.groundwork.agent.resource.kubernetes.StaticPodManifest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The answer to an {@link EtcdQuery}. */
public sealed interface EtcdAnswer extends Answer {
  /** The files of a control plane, sorted by path; none on a new system. */
  record NodeFiles(List<NodeFile> files) implements EtcdAnswer {
    /** Returns the text of a file; empty if there is none. */
    public String text(String path) {
      return files.stream()
          .filter(file -> file.path().equals(path))
          .map(file -> new String(file.bytes(), StandardCharsets.UTF_8))
          .findFirst()
          .orElse("");
    }

    public StaticPodManifest manifest(String server) {
      return new StaticPodManifest(server, text(StaticPodManifest.path(server)));
    }
  }

  /** A snapshot on a node. */
  record Snapshot(long size, String sha256) implements EtcdAnswer {}

  /** A part of a snapshot; empty at its end. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Chunk(byte[] bytes) implements EtcdAnswer {}

  /**
   * A file of root, or a link.
   *
   * @param content in Base64
   * @param link its target; empty for a file
   */
  record NodeFile(String path, int mode, String content, String link) {
    public byte[] bytes() {
      return Base64.getDecoder().decode(content);
    }

    /** Names no content, because most files have keys. */
    @Override
    public String toString() {
      return path;
    }
  }
}
