package io.groundwork.agent.resource.files;

/** Converts file modes from and to octal text. */
public final class FileModes {

  private FileModes() {}

  public static int parse(String octal) {
    int mode = Integer.parseInt(octal, 8);
    if (mode < 0 || mode > 07777) {
      throw new IllegalArgumentException("not a valid mode: " + octal);
    }
    return mode;
  }

  /** Returns the mode as four octal digits. */
  public static String text(int mode) {
    String digits = Integer.toOctalString(mode);
    return "0000".substring(Math.min(4, digits.length())) + digits;
  }
}
