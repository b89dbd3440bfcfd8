package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.node.TextLines;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import java.util.List;

/**
 * A member's answer to the srvr command.
 *
 * @param mode leader, follower, observer or standalone; empty if it does not serve
 * @param zxid its last transaction, as written in the answer
 * @param why why it does not serve; else empty
 */
public record SrvrReply(String mode, String zxid, String why) {

  /** Queries a member from its own machine. */
  static SrvrReply of(Member member, NodeQueries nodeQueries) {
    List<QueryResult<Answer.Text>> answers =
        member.srvr().stream().map(query -> nodeQueries.ask(member.name(), query)).toList();
    return of(answers.stream().filter(QueryResult::isAnswered).findFirst().orElse(answers.get(0)));
  }

  /** Parses an answer to {@link io.groundwork.agent.query.NodeQuery.Srvr}. */
  public static SrvrReply of(QueryResult<Answer.Text> reply) {
    return reply.isAnswered() ? parse(reply.answer().text()) : new SrvrReply("", "", reply.why());
  }

  public boolean isServing() {
    return !mode.isEmpty();
  }

  static SrvrReply parse(String reply) {
    String mode = value(reply, "Mode:");
    String why = reply.strip();
    if (mode.isEmpty()) {
      String first = why.isEmpty() ? "empty answer" : why.lines().findFirst().orElse(why);
      return new SrvrReply("", "", first.length() > 200 ? first.substring(0, 200) : first);
    }
    return new SrvrReply(mode, value(reply, "Zxid:"), "");
  }

  private static String value(String reply, String name) {
    return TextLines.value(reply, name).orElse("");
  }
}
