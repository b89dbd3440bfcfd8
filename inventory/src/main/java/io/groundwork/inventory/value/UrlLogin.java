package io.groundwork.inventory.value;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds USER:PASSWORD in a URL. It accepts passwords with characters that should be escaped, such
 * as a slash, because a parser that refuses them would show them.
 */
public final class UrlLogin {
  /** A server follows the scheme directly. An @ after it belongs to the path. */
  private static final Pattern WITHOUT_LOGIN =
      Pattern.compile("(?s)\\s*\\w+://(?:\\[[^\\]]*]|[^:/?#@]*)(?::[0-9]+)?[/?#].*");

  private static final Pattern AMBIGUOUS = Pattern.compile("@[^/?#]*+[/?#]");
  private static final Pattern UP_TO_LAST_AT = Pattern.compile("(?s)\\s*\\w+://(?<login>.*)@.*");
  private static final Pattern PROXY = Pattern.compile("(?s)\\s*(?:\\w+://)?(?<login>.*)@.*");

  private UrlLogin() {}

  /** Returns the login as it is written; null if there is none, or the text is a path. */
  public static @Nullable String in(String url) {
    Matcher found = find(url);
    return found == null ? null : found.group("login");
  }

  /** Does the same for a proxy, whose URL has no path and needs no scheme. */
  public static @Nullable String inProxy(String url) {
    Matcher found = PROXY.matcher(url);
    return found.matches() ? found.group("login") : null;
  }

  /** Returns the URL without its login, so that it can be shown. A path stays as it is. */
  public static String hide(String url) {
    Matcher found = find(url);
    return found == null
        ? url
        : url.substring(0, found.start("login")) + url.substring(found.end("login") + 1);
  }

  /**
   * Checks whether an @ of the login could also be the one before the server. Such a URL must not
   * be used, because a part of the password might be taken for a server, or be sent to the wrong
   * one.
   */
  public static boolean isAmbiguous(String login) {
    return AMBIGUOUS.matcher(login).find();
  }

  /** Returns the password of a login. A user without one is a token, and so the secret itself. */
  public static String secretOf(String login) {
    String password = login.substring(login.indexOf(':') + 1);
    return password.isEmpty() ? login.replace(":", "") : password;
  }

  private static @Nullable Matcher find(String url) {
    if (url.indexOf('@') < 0 || WITHOUT_LOGIN.matcher(url).matches()) {
      return null;
    }
    Matcher found = UP_TO_LAST_AT.matcher(url);
    return found.matches() ? found : null;
  }
}
