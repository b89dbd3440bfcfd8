package io.groundwork.controller.report;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The standard streams of the process. No other class writes to them. */
public final class Terminal {
  private Terminal() {}

  /** Prints a line on stdout. */
  public static void say(String line) {
    stdout().println(line);
  }

  /** Prints a sentence on stdout, broken between words where the terminal is too narrow. */
  public static void sayWrapped(String text) {
    say(LineWrap.wrap(text, columns()));
  }

  /** Prints a text behind a label, and aligns its further lines with its first. */
  public static void sayLabelled(String label, String text) {
    say(LineWrap.hanging(label, text, columns()));
  }

  /** Returns whether output to stdout was lost, because of a full disk or a closed pipe. */
  public static boolean hasWriteError() {
    return System.out.checkError();
  }

  /** Writes a line break to learn whether the reader of stdout has left, as head does. */
  public static boolean isPipeClosed() {
    try {
      new FileOutputStream(FileDescriptor.out).write('\n');
      return false;
    } catch (IOException e) {
      // Java has only the system's words for it. Translated ones count as another error.
      return "Broken pipe".equals(e.getMessage());
    }
  }

  /** Prints a line on stderr. */
  public static void warn(String line) {
    stderr().println(LineWrap.wrap(Format.continued(TerminalSanitizer.clean(line)), columns()));
  }

  /** Prints failures on stderr, for a command that has no report. */
  public static void warn(List<Event.Failed> failures) {
    if (isScreen()) {
      String text = ErrorBlocks.text(failures, new Style(false, true));
      stderr().print(LineWrap.wrap(TerminalSanitizer.clean(text), columns()));
    } else {
      failures.forEach(failure -> warn("groundwork: " + Format.failure(failure)));
    }
  }

  /** Returns stdin, for a command that passes it on. */
  public static InputStream stdin() {
    return System.in;
  }

  /** Returns stderr with UTF-8 encoding, independent of the locale. */
  public static PrintStream stderr() {
    return new PrintStream(System.err, true, StandardCharsets.UTF_8);
  }

  /** Returns stdout with UTF-8 encoding, independent of the locale. */
  public static PrintStream stdout() {
    return new PrintStream(System.out, true, StandardCharsets.UTF_8);
  }

  /**
   * Returns whether the session is interactive: stdin and stdout are a terminal that supports
   * control sequences.
   */
  @SuppressWarnings("SystemConsoleNull") // The launcher sets jdk.console, so it can be null.
  public static boolean isLive() {
    return System.console() != null && !"dumb".equals(System.getenv("TERM"));
  }

  /** Returns whether stdout is a terminal, even one that cannot be redrawn or asked. */
  public static boolean isScreen() {
    return isLive() || System.getProperty("groundwork.columns") != null;
  }

  /**
   * Returns the width of the terminal in characters as the launcher determined it, otherwise a
   * value that does not limit lines.
   */
  public static int columns() {
    int columns = Integer.getInteger("groundwork.columns", 0);
    return columns > 0 ? columns : Integer.MAX_VALUE;
  }

  /** Returns the height of the terminal in lines, as far as the launcher could determine it. */
  public static int rows() {
    int rows = Integer.getInteger("groundwork.rows", 0);
    return rows > 0 ? rows : Integer.MAX_VALUE;
  }

  /** Returns whether to use colours. See https://no-color.org. */
  public static boolean wantsColour() {
    String no = System.getenv("NO_COLOR");
    return no == null || no.isEmpty();
  }

  /**
   * Colours text with the standard SGR sequences of ECMA-48, or leaves it as it is.
   *
   * @param isScreen whether a person reads the text at a terminal. Scripts get one line an event
   */
  record Style(boolean colour, boolean isScreen) {
    String of(Event.Level level, String text) {
      return switch (level) {
        case PASS -> good(text);
        case WARNING -> changed(text);
        case ERROR -> bad(text);
      };
    }

    String good(String text) {
      return paint("32", text);
    }

    String bad(String text) {
      return paint("31", text);
    }

    String changed(String text) {
      return paint("33", text);
    }

    String faint(String text) {
      return paint("2", text);
    }

    String strong(String text) {
      return paint("1", text);
    }

    private String paint(String code, String text) {
      return colour && !text.isEmpty() ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
  }
}
