package io.groundwork.inventory.bind;

import io.groundwork.inventory.Masker;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.bind.SettingsRecordType.Form;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.value.Durations;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Converts a single text into a setting's type. Returns null after it has reported an invalid text.
 */
final class ScalarParser {
  private static final int MOST_DIGITS = 18;

  private final ProblemList problems;
  private final Spellings spellings;

  ScalarParser(ProblemList problems) {
    this.spellings = new Spellings(problems);
    this.problems = problems;
  }

  @Nullable Object read(
      SettingType settingType, SettingField settingField, YamlScalar written, String label) {
    if (settingType instanceof SettingType.Text) {
      return spellings.read(settingField, written);
    }
    boolean isSecret = settingType instanceof SettingType.Parsed p && p.type() == Secret.class;
    YamlScalar node = isSecret ? written : written.withText(written.text().strip());
    if (settingType instanceof SettingType.IntegerValue integerValue) {
      return whole(integerValue, settingField, node, label);
    }
    if (settingType instanceof SettingType.BooleanValue) {
      return truth(node, label);
    }
    if (settingType instanceof SettingType.Choice choice) {
      return choice(choice, settingField, node, label);
    }
    if (settingType instanceof SettingType.Parsed parsed) {
      return parsed(parsed, node, label);
    }
    throw new IllegalArgumentException(settingType + " cannot be parsed from a single value");
  }

  private @Nullable Object whole(
      SettingType.IntegerValue shape, SettingField settingField, YamlScalar node, String label) {
    boolean isSeconds = settingField.form() == Form.SECONDS;
    String text = isSeconds ? seconds(node.text()) : node.text();
    if (text.indexOf('_') > 0 && text.matches("-?\\d{1,3}(_\\d{3}){1,6}")) {
      text = text.replace("_", "");
    }
    int start = text.startsWith("-") ? 1 : 0;
    int digits = text.length() - start;
    if (digits < 1 || !allDigits(text, start)) {
      problems.error(
          node.location(),
          label
              + ": "
              + node.forMessage()
              + " is not a whole number"
              + (isSeconds ? " of seconds" : ""),
          isSeconds ? "write 30, 30s or 5m" : null);
      return null;
    }
    if (digits > 1 && text.charAt(start) == '0') {
      problems.error(
          node.location(),
          label + ": " + node.forMessage() + " starts with a zero, so it could be octal",
          "write the number without the zero");
      return null;
    }
    long value =
        digits > MOST_DIGITS
            ? (start == 1 ? Long.MIN_VALUE : Long.MAX_VALUE)
            : Long.parseLong(text);
    long min = shape.wide() ? settingField.min() : Math.max(settingField.min(), Integer.MIN_VALUE);
    long max = shape.wide() ? settingField.max() : Math.min(settingField.max(), Integer.MAX_VALUE);
    if (value < min || value > max || digits > MOST_DIGITS) {
      problems.error(
          node.location(),
          label
              + ": "
              + node.forMessage()
              + " is out of range, expected "
              + range(min, max)
              + (isSeconds ? " seconds" : ""),
          null);
      return null;
    }
    if (shape.wide()) {
      return value;
    }
    return (int) value;
  }

  /** Returns a duration of whole seconds as their number, and any other text as it is. */
  private static String seconds(String text) {
    Duration duration = Durations.parse(text);
    return duration == null || duration.toNanosPart() != 0
        ? text
        : Long.toString(duration.toSeconds());
  }

  private static String range(long min, long max) {
    boolean open = max >= Integer.MAX_VALUE;
    return open && min > Integer.MIN_VALUE ? min + " or more" : min + " to " + max;
  }

  private static boolean allDigits(String text, int from) {
    for (int i = from; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  private @Nullable Object truth(YamlScalar node, String label) {
    return switch (node.text().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "y", "on", "1" -> true;
      case "false", "no", "n", "off", "0" -> false;
      default -> {
        problems.error(
            node.location(),
            label + ": " + node.forMessage() + " is neither true nor false",
            "write true or false");
        yield null;
      }
    };
  }

  private @Nullable Object choice(
      SettingType.Choice choice, SettingField settingField, YamlScalar node, String label) {
    int index = choice.words().indexOf(node.text().toLowerCase(Locale.ROOT).replace('_', '-'));
    if (index >= 0) {
      return choice.values().get(index);
    }
    String words = String.join(", ", choice.words());
    String start = node.text().toLowerCase(Locale.ROOT) + ": ";
    String hint =
        settingField.unsupported().stream()
            .filter(each -> each.startsWith(start))
            .map(each -> each.substring(start.length()))
            .findFirst()
            .orElseGet(() -> DidYouMean.suggest(node.text(), choice.words()));
    problems.error(
        node.location(),
        label + ": " + node.forMessage() + " is not valid, expected one of: " + words,
        node.isInterpolated() ? null : hint);
    return null;
  }

  private @Nullable Object parsed(SettingType.Parsed shape, YamlScalar node, String label) {
    if (shape.type() == Secret.class) {
      secret(node, label);
    }
    try {
      return shape.parse().invoke(null, node.text());
    } catch (InvocationTargetException e) {
      if (!(e.getCause() instanceof IllegalArgumentException refused)) {
        throw new IllegalStateException(shape.type().getName() + ".parse failed", e.getCause());
      }
      // The message of parse may contain the text, so it is not shown for one that was filled in.
      String why =
          node.isInterpolated()
              ? node.forMessage() + " is not a valid " + shape.type().getSimpleName()
              : String.valueOf(refused.getMessage());
      problems.error(node.location(), label + ": " + why, null);
      return null;
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(shape.type().getName() + ".parse cannot be called", e);
    }
  }

  private void secret(YamlScalar node, String label) {
    problems.secret(new Secret(node.text()));
    if (!node.isInterpolated()) {
      problems.warning(
          node.location(),
          label + " is in plain text in this file",
          "use \"${env:NAME}\" or \"${file:PATH}\" instead");
    }
    if (node.text().length() < Masker.SHORTEST) {
      problems.warning(
          node.location(), label + " is too short to be masked in the output", "use a longer one");
    }
  }
}
