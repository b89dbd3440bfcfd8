package io.groundwork.agent.resource.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Creates the kubectl commands of a control plane node, and reads their error messages. */
public final class Kubectl {

  /** The credentials of the cluster's administrator, which kubeadm writes. */
  public static final String ADMIN = "/etc/kubernetes/admin.conf";

  /** The API server computes the result of a change, and knows who has set which field. */
  public static final String SERVER_SIDE = "--server-side";

  /** The name under which the API server records the fields that Groundwork sets. */
  public static final String MANAGER = "--field-manager=groundwork";

  /** Takes fields from their other managers. */
  public static final String FORCE = "--force-conflicts";

  private static final Pattern SUCCESS =
      Pattern.compile("\\S+/\\S+ (serverside-applied|created|configured|unchanged)( \\(.*\\))?");
  private static final Pattern UNANSWERED =
      Pattern.compile(
          "(?m)^(Unable to connect to the server|The connection to the server|error: You must be logged in)");
  private static final Pattern LOG = Pattern.compile("[IWE]\\d{4} .*|Warning: .*");

  public static final String REFUSED_CONNECTION =
      "the API server does not answer: connection refused";

  /** How kubectl says it depends on what it wanted from the API server. */
  private static final Pattern REFUSED =
      Pattern.compile(
          "was refused - did you specify the right host or port\\?"
              + "|Get \"https://[^\"]+\": dial tcp \\S+ connect: connection refused");

  private Kubectl() {}

  /** Returns the command line. The cache is kept in memory, since root may have no home here. */
  public static List<String> command(String... arguments) {
    List<String> argv =
        new ArrayList<>(
            List.of("kubectl", "--kubeconfig=" + ADMIN, "--cache-dir=/run/groundwork-kubectl"));
    argv.addAll(List.of(arguments));
    return argv;
  }

  /** Returns the command with which a person deletes an object. */
  public static String deletion(String object) {
    return "kubectl --kubeconfig=" + ADMIN + " delete " + object;
  }

  /** Checks whether an output says that the API server itself has not answered. */
  public static boolean isUnanswered(String output) {
    return isRefused(output) || UNANSWERED.matcher(output).find();
  }

  /** Checks whether a line of the output is not a part of the result, but of kubectl's log. */
  public static boolean isLog(String line) {
    return LOG.matcher(line).matches();
  }

  /** Returns an output without the lines of kubectl's log. */
  public static String withoutLog(String output) {
    return output.lines().filter(line -> !isLog(line)).collect(Collectors.joining("\n"));
  }

  /** Checks whether an output says that nothing listens on the port of the API server. */
  public static boolean isRefused(String output) {
    return output.lines().anyMatch(line -> !isLog(line.strip()) && REFUSED.matcher(line).find());
  }

  /** Returns the error in an output in one line, without advice on kubectl's options. */
  public static String problem(String output) {
    String text =
        output
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !isLog(line) && !SUCCESS.matcher(line).matches())
            .distinct()
            .limit(10)
            .collect(Collectors.joining("; "));
    return isRefused(output)
        ? REFUSED_CONNECTION
        : text.isEmpty()
            ? "no output"
            : text.replaceFirst("^(error: |Error from server( \\(\\w+\\))?: )", "");
  }
}
