package io.groundwork.controller.report.page;

import gg.jte.output.StringOutput;
import io.groundwork.agent.resource.archive.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** The style sheet, script and security policy that every page contains. */
public final class PageAssets {
  private PageAssets() {}

  /** Returns the style sheet. */
  public static String css() {
    return read("page.css");
  }

  /** Returns the script. Pages show all information without it. */
  public static String script() {
    return read("page.js");
  }

  /**
   * Returns the Content-Security-Policy of a page: no network access, and no script except the one
   * of the page. Texts from nodes are escaped; if that failed somewhere, scripts in them still
   * would not run.
   */
  public static String policy(String script) {
    return "default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-"
        + sha256(script)
        + "'; base-uri 'none'; form-action 'none'";
  }

  /** Fills in a template, which escapes each text for its context. */
  public static String render(String template, Map<String, Object> parameters) {
    StringOutput out = new StringOutput();
    RunPage.Pages.ENGINE.render(template, parameters, out);
    return out.toString();
  }

  /** Returns a style sheet or script by its name. */
  public static String read(String name) {
    try (InputStream in = PageAssets.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " is missing from the program");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException(name + " cannot be read from the program", e);
    }
  }

  private static String sha256(String text) {
    byte[] digest = Digests.start("sha256").digest(text.getBytes(StandardCharsets.UTF_8));
    return Base64.getEncoder().encodeToString(digest);
  }
}
