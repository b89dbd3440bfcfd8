package io.groundwork.controller.component.security.pki;

import java.io.IOException;
import java.nio.file.Path;

/** A file with keys or certificates cannot be used. The message names it, and never quotes it. */
public final class UnusableFileException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String hint;

  /**
   * @param why continues a sentence that begins with the file
   * @param hint what to do, in lower case
   */
  public UnusableFileException(Path file, String why, String hint) {
    super(file + " " + why);
    this.hint = hint;
  }

  public String hint() {
    return hint;
  }
}
