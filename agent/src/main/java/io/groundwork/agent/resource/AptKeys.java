package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Downloads the signing keys of Groundwork's repositories again when apt no longer accepts them.
 */
final class AptKeys {
  private static final String SOURCES = "/etc/apt/sources.list.d";
  private static final int LONGEST_SOURCE = 1 << 16;

  /** The words of gpgv, and of sqv from Debian 13 on. */
  private static final Pattern EXPIRED = Pattern.compile("EXPKEYSIG|KEYEXPIRED|Expired on");

  private static final Pattern REPLACED = Pattern.compile("NO_PUBKEY|Missing key");
  private static final Pattern NAME = Pattern.compile("groundwork-(.+)\\.sources");
  private static final Pattern URL_AND_KEY =
      Pattern.compile("(?ms)^URIs: (\\S+?)/*$.*^" + Repository.KEY_COMMENT + "(\\S+)$");

  private AptKeys() {}

  /**
   * Renews the keys of the repositories of which {@code apt-get update} complains.
   *
   * @return whether there were any
   */
  static boolean renew(Node node, String update) throws IOException {
    if (!EXPIRED.matcher(update).find() && !REPLACED.matcher(update).find()) {
      return false;
    }
    String failures = AptGet.failures(update);
    boolean isRenewed = false;
    for (String file : node.list(SOURCES)) {
      Matcher name = NAME.matcher(file);
      if (name.matches()) {
        byte[] text = node.read(SOURCES + "/" + file, LONGEST_SOURCE);
        Matcher source = URL_AND_KEY.matcher(new String(text, StandardCharsets.UTF_8));
        if (source.find() && failures.contains(withoutSchemeAndLogin(source.group(1)))) {
          new Repository(name.group(1), source.group(1), source.group(2), List.of(), List.of())
              .downloadKey(node);
          isRenewed = true;
        }
      }
    }
    return isRenewed;
  }

  /** Returns the failures of an update. The inventory's key does not help an operator's source. */
  static String failures(NodeView node, String update) throws IOException {
    for (String line : update.lines().filter(EXPIRED.asPredicate()).toList()) {
      for (var entry : AptSources.entries(node).entrySet()) {
        Matcher url = Pattern.compile("\\w+:/\\S*[^/\\s]").matcher(entry.getKey());
        if (url.find() && line.contains(withoutSchemeAndLogin(url.group()))) {
          String own = "; the signing key has expired: renew the key of your " + entry.getValue();
          return AptGet.failures(update).replace(advice(update), own);
        }
      }
    }
    return AptGet.failures(update);
  }

  /** apt's messages omit the login of a URL, and shorten "file:///" to "file:/". */
  private static String withoutSchemeAndLogin(String url) {
    return url.replaceFirst("^\\w+://([^/]*@)?", "");
  }

  /** Returns what to do if apt's output names an expired key; otherwise empty. */
  static String advice(String output) {
    return EXPIRED.matcher(output).find()
        ? "; the signing key has expired: set the repository's key in the inventory to a newer"
            + " copy (pkgs.k8s.io has it in the directory of the newest minor version)"
        : "";
  }
}
