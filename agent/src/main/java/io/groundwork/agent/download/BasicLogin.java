package io.groundwork.agent.download;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A user and a password for HTTP's Basic authentication. */
public record BasicLogin(String user, String password) {

  /** Reads USER:PASSWORD as written in a URL. Characters may be escaped with % or not. */
  public static BasicLogin parse(String userInfo) {
    String[] parts = userInfo.split(":", 2);
    return new BasicLogin(unescaped(parts[0]), parts.length > 1 ? unescaped(parts[1]) : "");
  }

  private static String unescaped(String text) {
    String literal = text.replaceAll("%(?!\\p{XDigit}{2})", "%25");
    return URLDecoder.decode(literal.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Returns USER:PASSWORD with all special characters escaped. */
  String inUrl() {
    return (URLEncoder.encode(user, StandardCharsets.UTF_8)
            + ":"
            + URLEncoder.encode(password, StandardCharsets.UTF_8))
        .replace("+", "%20");
  }

  /** Returns the value of the header Authorization. */
  public String header() {
    byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(both);
  }

  @Override
  public String toString() {
    return "********";
  }
}
