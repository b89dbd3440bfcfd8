package io.groundwork.agent.resource;

/** Converts file modes from and to octal text. */
final class FileModes {

  private FileModes() {}

  static int parse(String octal) {
    int mode = Integer.parseInt(octal, 8);
    if (mode < 0 || mode > 07777) {
      throw new IllegalArgumentException("not a valid mode: " + octal);
    }
    return mode;
  }

  /** Returns the mode as four octal digits. */
  static String text(int mode) {
    String digits = Integer.toOctalString(mode);
    return "0000".substring(Math.min(4, digits.length())) + digits;
  }
}
