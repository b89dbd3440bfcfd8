package io.groundwork.agent.resource.kubernetes;

import java.util.List;
import java.util.regex.Pattern;

/** Reads the output of kubeadm. */
public final class KubeadmOutput {
  public static final String MASK = "********";
  private static final int MOST_LINES = 12;
  private static final int LAST_STEPS = 3;
  private static final Pattern ERROR =
      Pattern.compile("(\\[ERROR |\\[[^]]+] FATAL|error|couldn't |unable to |timed out).*");

  /** Tokens and certificate keys, which kubeadm prints. */
  private static final Pattern SECRET =
      Pattern.compile("\\b(?:[a-z0-9]{6}\\.[a-z0-9]{16}|(?<!sha256:)[0-9a-f]{64})\\b");

  private KubeadmOutput() {}

  /**
   * Returns the errors in one line. Without any, for example because kubeadm was killed, returns
   * the last steps. Secrets are masked.
   */
  public static String errors(String output) {
    List<String> lines =
        output
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("To see the stack trace"))
            .toList();
    List<String> errors = lines.stream().filter(line -> ERROR.matcher(line).matches()).toList();
    String text =
        errors.isEmpty()
            ? "it ended without an error message; last output: " + last(lines, LAST_STEPS)
            : last(errors, MOST_LINES);
    return SECRET.matcher(text).replaceAll(MASK);
  }

  /** Returns what to do if the errors are about missing images; otherwise empty. */
  public static String imageAdvice(String errors) {
    return errors.contains("ImagePull")
        ? "; set kubeadm.cluster.image_repository to a registry that the host reaches, or"
            + " kubeadm.cluster.images to archives of these images"
        : "";
  }

  private static String last(List<String> lines, int count) {
    return String.join("; ", lines.subList(Math.max(0, lines.size() - count), lines.size()));
  }
}
