package io.groundwork.probe.client;

import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Protocol;
import io.groundwork.agent.query.PortResults.Result;
import io.groundwork.agent.query.PortResults.Target;
import io.groundwork.agent.query.handler.PortTests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.Utils;

/**
 * Keeps clients from beginning with a frozen server. Its kernel accepts connections, so Kafka's
 * client would wait for it instead of trying the next one.
 */
public final class AdminBootstrap {
  private static final int ANSWER_MILLIS = 500;

  private AdminBootstrap() {}

  /**
   * Creates an admin client without the servers that hang, if another one answers. The cluster's
   * metadata still name them all.
   */
  public static Admin admin(Map<String, Object> settings) {
    Map<String, Object> own = new HashMap<>(settings);
    for (String key : List.of("bootstrap.servers", "bootstrap.controllers")) {
      own.computeIfPresent(
          key,
          (name, servers) ->
              withoutHanging(
                  servers.toString(), targets -> PortTests.once(targets, ANSWER_MILLIS)));
    }
    return Admin.create(own);
  }

  static String withoutHanging(String servers, Function<List<Target>, List<Result>> test) {
    List<String> all = List.of(servers.split(",", -1));
    if (all.size() < 2 || all.stream().anyMatch(each -> Utils.getPort(each) == null)) {
      return servers;
    }
    List<Outcome> outcomes =
        test
            .apply(
                all.stream()
                    .map(each ->
                        new Target(Utils.getHost(each), Utils.getPort(each), Protocol.OTHER))
                    .toList())
            .stream()
            .map(Result::outcome)
            .toList();
    return !outcomes.contains(Outcome.ANSWERED)
        ? servers
        : IntStream.range(0, all.size())
            .filter(i -> outcomes.get(i) == Outcome.ANSWERED || outcomes.get(i) == Outcome.REJECTED)
            .mapToObj(all::get)
            .collect(Collectors.joining(","));
  }
}
