package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.report.Format;
import java.util.List;
import java.util.OptionalLong;

/** The data that hosts will copy from their clusters, as the question names them. */
public record ReplicationNotice(String hosts, long bytes) {
  /** A smaller copy is over before clients suffer from it. */
  private static final long WORTH_A_QUESTION = 1_000_000_000;

  /** Reports what the members of a host will copy, and returns the sentence if it needs consent. */
  static List<String> announce(RunContext context, String host, List<MemberRecovery> members) {
    if (!context.scope().isDryRun()) {
      // Seconds after a crash, a broker still counts as in sync, with nothing to copy.
      new GateRunner(context)
          .requireOpen(
              members.stream()
                  .filter(each -> each.component().equals(Broker.NAME))
                  .flatMap(each -> each.deregisteredGates().stream())
                  .toList());
    }
    long bytes =
        members.stream().mapToLong(each -> each.bytesToCopy(context.sessionPool()).orElse(0)).sum();
    String sentence = new ReplicationNotice(host, bytes).sentence(context);
    if (bytes > 0) {
      context.note(null, "", sentence);
    }
    return bytes >= WORTH_A_QUESTION && context.scope().copyRate().isEmpty()
        ? List.of(sentence)
        : List.of();
  }

  public String sentence(RunContext context) {
    OptionalLong rate = context.scope().copyRate();
    return "Up to %s will be copied to %s, %s."
        .formatted(
            Format.bytes(bytes),
            hosts,
            rate.isEmpty()
                ? "at full speed; --throttle RATE leaves bandwidth for clients"
                : "which takes about %s at %s/s"
                    .formatted(
                        Format.age(bytes / rate.getAsLong() + 1), Format.bytes(rate.getAsLong())));
  }
}
