package io.groundwork.agent.download;

import java.io.IOException;

/** Thrown if a complete download has another digest. */
public final class WrongDigestException extends IOException {
  private static final long serialVersionUID = 1L;
  private final String seen;

  WrongDigestException(String algorithm, String expected, String seen) {
    super("its " + algorithm + " is " + seen + ", expected " + expected);
    this.seen = seen;
  }

  public String seen() {
    return seen;
  }
}
