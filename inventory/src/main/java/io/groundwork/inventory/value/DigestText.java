package io.groundwork.inventory.value;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A digest as a tool or a download page prints it.
 *
 * @param hex its digits, in lower case
 * @param file the name of the file without its folder; null if the text names none
 */
public record DigestText(String hex, @Nullable String file) {
  /** Digits in one piece, or in groups that may fill several lines. */
  private static final String HEX = "(?<hex>\\p{XDigit}[\\p{XDigit}\\s]*+)";

  private static final String WHOLE_HEX = "(?<hex>\\p{XDigit}{32,}+)";
  private static final String ALGORITHM = "(?:sha2?-?\\d{3}(?:sum)?|hash|checksum)";

  private static final List<Pattern> FORMATS =
      List.of(
          // Digits only, also after sha256: as registries and PowerShell's lists print them.
          format("(?:" + ALGORITHM + "\\s*+[:=]?\\s*+)?" + HEX + "(?<file>)"),
          // sha512sum, and the table of PowerShell's Get-FileHash.
          format("(?:" + ALGORITHM + "\\s++)?" + WHOLE_HEX + "\\s++\\*?(?<file>.+)"),
          // sha512sum --tag, and OpenSSL.
          format("[\\w/-]*+ ?\\((?<file>.+)\\) ?= ?" + HEX),
          // GnuPG, which Apache's releases use.
          format("(?<file>.+):\\s*+" + HEX));

  private static Pattern format(String pattern) {
    return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
  }

  /** Returns the digest that the whole text stands for, or null. */
  public static @Nullable DigestText parse(String text) {
    for (Pattern format : FORMATS) {
      Matcher parts = format.matcher(text.strip());
      if (parts.matches()) {
        String path = parts.group("file").strip();
        String name = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
        return new DigestText(
            parts.group("hex").replaceAll("\\s", "").toLowerCase(Locale.ROOT),
            name.isEmpty() || name.equals("-") || name.equals("stdin") ? null : name);
      }
    }
    return null;
  }
}
