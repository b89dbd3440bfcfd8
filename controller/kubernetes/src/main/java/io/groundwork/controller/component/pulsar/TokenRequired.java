package io.groundwork.controller.component.pulsar;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import java.util.regex.Pattern;

/**
 * Passes when the proxy refuses a message from a client without a token. Values that Groundwork
 * cannot judge, such as commands, can switch the authentication off.
 */
record TokenRequired(PulsarPods pods) implements PulsarGate, TrialGate {
  /** Nothing is stored if the message is accepted. */
  private static final String TOPIC = "non-persistent://public/default/groundwork-check";

  /** Other failures, such as a proxy that is down, prove nothing. */
  private static final Pattern REFUSAL =
      Pattern.compile("\\$(Authentication|Authorization)Exception");

  @Override
  public String name() {
    return "token required";
  }

  @Override
  public Verdict attempt(NodeTrials nodeTrials) {
    QueryResult<Answer.Text> result =
        pods.client(
            nodeTrials,
            "--auth-plugin",
            "org.apache.pulsar.client.impl.auth.AuthenticationDisabled",
            "--auth-params",
            "{}",
            "produce",
            "--messages",
            "check",
            TOPIC);
    if (result.isAnswered()) {
      return new Verdict.Never(
          "Pulsar accepts messages without a token; remove what switches the authentication off"
              + " from pulsar.values, or from the image");
    }
    return REFUSAL.matcher(result.why()).find()
        ? new Verdict.Pass("a client without a token is refused")
        : PulsarGate.closed("a client without a token fails for another reason", result);
  }
}
