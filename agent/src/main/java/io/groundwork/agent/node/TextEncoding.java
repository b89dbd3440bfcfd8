package io.groundwork.agent.node;

import java.io.IOException;
import java.util.List;

/**
 * The encoding of file names and arguments, which Java takes from the locale. It replaces what that
 * encoding lacks by question marks.
 *
 * @param name for example UTF-8
 */
public record TextEncoding(String name) {

  /** Returns the encoding of this process. */
  public static TextEncoding current() {
    return new TextEncoding(System.getProperty("sun.jnu.encoding", "UTF-8"));
  }

  /** Returns why texts cannot be passed to the system unchanged, and what to do; else empty. */
  public String problem(List<String> texts) {
    boolean isAscii = texts.stream().flatMapToInt(String::chars).allMatch(c -> c < 0x80);
    return isAscii || name.equals("UTF-8")
        ? ""
        : "it has characters outside of ASCII, but this node has no UTF-8 locale; create one with:"
            + " localedef -i en_US -f UTF-8 en_US.UTF-8";
  }

  /** Refuses a command whose arguments would arrive damaged. */
  void requireIntact(List<String> argv) throws IOException {
    String problem = problem(argv);
    if (!problem.isEmpty()) {
      throw new IOException("the command " + argv.get(0) + " was not run: " + problem);
    }
  }
}
