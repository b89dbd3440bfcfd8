package io.groundwork.inventory.bind;

import io.groundwork.inventory.Secret;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.value.DigestText;
import io.groundwork.inventory.value.UrlLogin;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the usual spellings of settings that are texts: digests, directories, properties. */
final class Spellings {
  private static final Pattern CONTINUATION = Pattern.compile("\\s\\\\(\\s|\\z)");

  /** The keys of files and folders. An empty path stands for the folder at which paths start. */
  private static final Set<String> PATHS =
      Set.of(
          "archive authority certificates client config file inventory key keytab known_hosts source template vagrant"
              .split(" "));

  private final ProblemList problems;

  Spellings(ProblemList problems) {
    this.problems = problems;
  }

  /** Returns the text in its one form; null if it is invalid, which is reported. */
  @Nullable String read(SettingField field, YamlScalar node) {
    String text = node.text();
    if (text.isBlank()
        && field.settingType() instanceof SettingType.Text
        && PATHS.contains(field.key())) {
      problems.suspect(
          List.of(node.location()),
          field.key() + " is empty",
          "write its path; an empty one means the same as \".\", not the default");
    }
    return switch (field.form()) {
      case SHA512 -> digest(node, field.key(), 128);
      case SHA256 -> digest(node, field.key(), 64);
      case DIRECTORY -> text.replaceAll("/{2,}", "/").replaceFirst("(?<=.)/\\z", "");
      case PROPERTIES -> property(node);
      case SECONDS -> text;
      case PLAIN -> plain(field.key(), node);
    };
  }

  /** Keeps the password in the URL of an archive or a proxy out of all output. */
  private String plain(String key, YamlScalar node) {
    String login =
        switch (key) {
          case "archive", "file", "source" -> UrlLogin.in(node.text());
          case "proxy" -> UrlLogin.inProxy(node.text());
          default -> null;
        };
    if (login != null && !login.isEmpty()) {
      problems.secret(new Secret(UrlLogin.secretOf(login)));
      // A playbook's source cannot be filled in.
      if (!node.isInterpolated() && !key.equals("source")) {
        problems.warning(
            node.location(),
            "the password in " + key + " is in plain text in this file",
            "write ${env:NAME} or ${file:PATH} in its place, and the URL in quotes");
      }
    }
    return node.text();
  }

  private @Nullable String digest(YamlScalar node, String key, int digits) {
    DigestText digest = DigestText.parse(node.text());
    int found = digest == null ? 0 : digest.hex().length();
    if (digest != null && found == digits) {
      return digest.hex().equalsIgnoreCase(node.text()) ? node.text() : digest.hex();
    }
    String expected = "expected " + digits + " hexadecimal digits";
    problems.error(
        node.location(),
        key + " is not a valid digest",
        found == 64 || found == 128
            ? "with " + found + " digits, it belongs under sha" + found * 4
            : found == 0 ? expected : expected + ", found " + found);
    return null;
  }

  private String property(YamlScalar node) {
    if (node.text().indexOf('\\') >= 0 && CONTINUATION.matcher(node.text()).find()) {
      problems.suspect(
          List.of(node.location()),
          "a backslash that continues a line of a properties file stays in this value",
          "remove it: YAML continues without one");
    }
    return node.text();
  }
}
