package io.groundwork.agent.resource.drift;

import io.groundwork.agent.annotation.NodeOutput;

/**
 * One difference between a node and a resource.
 *
 * @param what the aspect, in one word if possible: content, mode, owner, running ...
 * @param seen the value on the node, with secrets masked; empty if there is none
 * @param wanted the value that the resource requires, with secrets masked
 */
public record Difference(String what, @NodeOutput String seen, @NodeOutput String wanted) {

  /** Maximum number of characters on each side. The texts are meant for people. */
  public static final int MOST_TEXT = 64 * 1024;

  public Difference {
    seen = capped(seen);
    wanted = capped(wanted);
  }

  /**
   * Returns whether the value on the node could not be read. {@code seen} is then the word
   * "unknown" with the reason.
   */
  public boolean couldNotBeRead() {
    return !what.equals("content") && seen.matches("(?s)unknown(,|:| until) .*");
  }

  private static String capped(String text) {
    return text.length() <= MOST_TEXT ? text : text.substring(0, MOST_TEXT);
  }
}
