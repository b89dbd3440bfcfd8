package io.groundwork.inventory.tree;

import java.util.Locale;

/** The limits of inventories and playbooks, which bound the time and memory of reading them. */
public enum InputLimit {
  BYTES(4 << 20, "the text has more than %s bytes", "write hosts as ranges, and use groups"),
  LINE(1 << 20, "this line has more than %s characters", "break it into several lines"),
  DEPTH(40, "more than %s levels are nested here", "check the brackets and the indentation"),
  NODES(
      1_000_000,
      "with its aliases expanded, the file has more than %s values",
      "put what hosts share under components or groups"),
  INSERTED(
      16 << 20,
      "variables and files insert more than %s characters",
      "check for variables that repeat each other many times"),
  HOSTS(20_000, "there are more than %s hosts", "write one inventory for each cluster"),
  HOST_SETTINGS(
      1_500_000,
      "together, the hosts have more than %s settings of their own",
      "a host that changes one property counts with all; set properties under components");

  private final int most;
  private final String message;
  private final String hint;

  InputLimit(int most, String message, String hint) {
    this.most = most;
    this.message = message;
    this.hint = hint;
  }

  /** Returns the largest allowed amount. */
  public int most() {
    return most;
  }

  /**
   * Checks an amount.
   *
   * @throws Exceeded if it is above the limit
   */
  public void check(long amount, SourceLocation location) {
    if (amount > most) {
      throw new Exceeded(this, location);
    }
  }

  /** Reports that the input is above the limit. */
  public void report(SourceLocation location, ProblemList problems) {
    String amount = String.format(Locale.ROOT, "%,d", most);
    problems.error(location, message.replace("%s", amount) + ", which is the limit", hint);
  }

  /** Ends the reading at once, because the input is above a limit. */
  public static final class Exceeded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final InputLimit limit;
    private final transient SourceLocation location;

    private Exceeded(InputLimit limit, SourceLocation location) {
      super(limit.name(), null, false, false);
      this.limit = limit;
      this.location = location;
    }

    /** Reports the limit as an error. */
    public void report(ProblemList problems) {
      limit.report(location, problems);
    }
  }
}
