package io.groundwork.controller.component;

import io.groundwork.agent.resource.archive.Digests;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Computes digests as lower-case hex. */
public final class HexDigest {

  private HexDigest() {}

  public static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(sha256().digest(bytes));
  }

  /** Returns a new digest, for content that is read piece by piece. */
  public static MessageDigest sha256() {
    return Digests.start("sha256");
  }
}
