package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.PlainScalar;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;

/**
 * Gives a value without quotes the type that helm gives it in a file. The rules are those of
 * go-yaml 2, which differ from YAML 1.1: 1e3 and 0o17 are numbers, and 1:30 and dates are texts.
 */
public final class HelmScalars {
  private static final Pattern WHOLE =
      Pattern.compile("([-+]?)(0[xX]\\p{XDigit}+|0[bB][01]+|0[oO]?[0-7]+)");
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d+)?");
  private static final Pattern INFINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");

  /** Begins with a digit or a sign, or has its underscores only between digits. */
  private static final Pattern CANDIDATE =
      Pattern.compile("[-+\\d].*|\\.([^_]|(?<=\\d)_(?=\\d))*+");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private HelmScalars() {}

  /** A number that loses its spelling, as 1.10 does. helm gets it as it is written. */
  public static final class Spelled extends DoubleNode {
    private static final long serialVersionUID = 1L;

    private final String spelling;

    Spelled(double value, String spelling) {
      super(value);
      this.spelling = spelling;
    }

    public String spelling() {
      return spelling;
    }
  }

  /** The null of a key without a value. */
  public static final class Empty extends NullNode {
    private static final long serialVersionUID = 1L;

    Empty() {}
  }

  public static JsonNode typed(PlainScalar plain) {
    String text = plain.text();
    if (text.isEmpty()) {
      return new Empty();
    } else if (YamlText.isKeyword(text)) {
      return text.equalsIgnoreCase("null")
          ? NODES.nullNode()
          : NODES.booleanNode(text.matches("(?i)true|yes|on|y"));
    } else if (INFINITE.matcher(text).matches()) {
      return new Spelled(Double.NaN, text); // helm refuses it.
    } else if (!CANDIDATE.matcher(text).matches()) {
      return NODES.stringNode(text);
    } else if (plain.isUnambiguous()) {
      return text.contains(".")
          ? NODES.numberNode(new BigDecimal(text))
          : NODES.numberNode(Long.decode(text));
    }
    double number = number(text.replace("_", ""));
    return Double.isFinite(number) ? new Spelled(number, text) : NODES.stringNode(text);
  }

  /** Returns no finite number for a text, and for what exceeds the range. */
  private static double number(String text) {
    Matcher whole = WHOLE.matcher(text);
    if (whole.matches()) {
      String digits = whole.group(2).toLowerCase(Locale.ROOT);
      int radix = digits.startsWith("0x") ? 16 : digits.startsWith("0b") ? 2 : 8;
      BigInteger value = new BigInteger(whole.group(1) + digits.replaceFirst("^0[xbo]", ""), radix);
      if (value.bitLength() < Long.SIZE + (whole.group(1).isEmpty() ? 1 : 0)) {
        return value.doubleValue();
      }
    }
    return DECIMAL.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
  }
}
