package io.groundwork.inventory;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Masks secrets in output. Texts must be masked before they are encoded (as JSON or HTML), because
 * encoding changes them. Secrets shorter than {@value #SHORTEST} characters are not masked, because
 * they would match parts of ordinary words; the loader warns of such a password. For a secret of
 * several lines, each line is masked, too, because output is often split into lines.
 */
public final class Masker {

  /** The replacement for a secret. */
  public static final String MASK = "********";

  /** The smallest length, in characters, of a secret that is masked. */
  public static final int SHORTEST = 4;

  private static final int SHORTEST_LINE = 8;

  /** Longest first, so that a secret that contains another one is masked completely. */
  private final List<String> texts;

  public Masker(List<Secret> secrets) {
    if (secrets.isEmpty()) {
      texts = List.of();
      return;
    }
    TreeSet<String> all = new TreeSet<>(new LongestFirst());
    for (Secret secret : secrets) {
      collect(secret.reveal(), all);
    }
    texts = new ArrayList<>(all);
  }

  /** Returns the text with every secret replaced. */
  public String mask(String text) {
    String masked = text;
    for (String secret : texts) {
      masked = masked.replace(secret, MASK);
    }
    return masked;
  }

  private static final class LongestFirst implements Comparator<String>, Serializable {
    private static final long serialVersionUID = 1L;

    @Override
    public int compare(String one, String two) {
      int byLength = Integer.compare(two.length(), one.length());
      return byLength != 0 ? byLength : one.compareTo(two);
    }
  }

  private static void collect(String secret, Set<String> into) {
    String whole = secret.strip();
    if (whole.length() >= SHORTEST) {
      into.add(whole);
    }
    if (whole.indexOf('\n') < 0) {
      return;
    }
    for (String line : whole.split("\\R", -1)) {
      if (line.strip().length() >= SHORTEST_LINE) {
        into.add(line.strip());
      }
    }
  }
}
