package io.groundwork.agent.resource.files;

import java.util.regex.Pattern;

/**
 * Recognizes the forms that files had up to release 1.5.0, so that a reset does not keep them as
 * edited ones.
 */
public final class ReleasedTexts {
  private static final Pattern THRESHOLD =
      Pattern.compile("(?m)^.*(console\\.Threshold=|ThresholdFilter).*\n");
  private static final Pattern REPAIR_COMMAND =
      Pattern.compile(
          "(?m)^(Type=oneshot|ExecStart=/bin/sh .*|TimeoutStartSec=60|LogLevelMax=notice)\n");

  private ReleasedTexts() {}

  /** Checks whether a release wrote the text that was found in place of today's. */
  public static boolean isEarlierForm(String path, String found, String current) {
    return path.matches("/etc/systemd/system/groundwork-.*-repair\\.service")
        ? REPAIR_COMMAND
            .matcher(found)
            .replaceAll("")
            .equals(REPAIR_COMMAND.matcher(current).replaceAll(""))
        : found.equals(THRESHOLD.matcher(current).replaceAll(""));
  }
}
