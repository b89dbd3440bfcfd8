package io.groundwork.inventory;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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

  /** The bits of a hash for each character. */
  private static final int BITS = 5;

  /** The secrets by their first characters, so that one pass over a text finds any of thousands. */
  private final Map<String, List<String>> byStart = new HashMap<>();

  /** The {@link #hash} of each start. It spares most places of a text the look-up. */
  private final BitSet starts = new BitSet();

  public Masker(List<Secret> secrets) {
    Set<String> all = new HashSet<>();
    for (Secret secret : secrets) {
      collect(secret.reveal(), all);
    }
    for (String text : all) {
      byStart.computeIfAbsent(text.substring(0, SHORTEST), _ -> new ArrayList<>()).add(text);
      starts.set(text.chars().limit(SHORTEST).reduce(0, Masker::hash));
    }
  }

  /** Returns the text with every secret replaced. */
  public String mask(String text) {
    if (byStart.isEmpty()) {
      return text;
    }
    Set<String> found = new TreeSet<>(new LongestFirst());
    int hash = 0;
    // With the launcher's compiler settings, this is faster than charAt.
    char[] all = text.toCharArray();
    for (int end = 0; end < all.length; end++) {
      hash = hash(hash, all[end]);
      int at = end + 1 - SHORTEST;
      if (starts.get(hash) && at >= 0) {
        for (String secret : byStart.getOrDefault(text.substring(at, at + SHORTEST), List.of())) {
          if (text.startsWith(secret, at)) {
            found.add(secret);
          }
        }
      }
    }
    String masked = text;
    for (String secret : found) {
      masked = masked.replace(secret, MASK);
    }
    return masked;
  }

  /** Adds a character to a hash, which depends only on the last {@value #SHORTEST} of them. */
  private static int hash(int before, int character) {
    return ((before << BITS) ^ character) & ((1 << (BITS * SHORTEST)) - 1);
  }

  /** A secret that contains another one must be masked completely. */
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
