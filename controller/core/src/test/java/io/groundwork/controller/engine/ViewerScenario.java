package io.groundwork.controller.engine;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.viewer.ViewerGuard;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import io.groundwork.controller.archive.HostArchives;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.DescribedArchives;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.viewers.ViewerScopes;
import io.groundwork.inventory.KeyAccess;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs an operation as a viewer, with the real guard before each simulated node. */
public final class ViewerScenario {
  /** The queries that a guard has refused. */
  public final List<NodeQuery<?>> refused = new CopyOnWriteArrayList<>();

  private final RunScenario scenario;
  private final Map<String, ViewerScope> scopes = new HashMap<>();

  /** Gives the nodes the records that an install would write now. */
  public ViewerScenario(RunScenario scenario) {
    this.scenario = scenario;
    scenario.run(context -> {
      PlanContext hosts =
          DescribedArchives.of(context.runInputs(), new ClusterReader(context).read(Access.WATCH));
      ViewerScopes all = new ViewerScopes(hosts);
      hosts.reached().forEach(host -> scopes.put(host.name(), all.of(host)));
    });
    scenario.forgetLastRun();
  }

  public void run(Operation operation) {
    RunInputs own = scenario.inputs();
    scenario.run(
        operation,
        new RunInputs(
            own.inventory().withKeys(KeyAccess.NONE),
            own.components(),
            own.playbook(),
            host -> guarded(own.connector().open(host)),
            _ -> Map.of(),
            new HostArchives(scenario.cache),
            own.ticker(),
            own.events(),
            own.runInfo(),
            new SettledSettings()));
  }

  @SuppressWarnings("unchecked")
  private Session guarded(Session node) {
    ViewerGuard guard = new ViewerGuard(scopes.getOrDefault(node.host(), ViewerScope.NONE));
    return (Session)
        Proxy.newProxyInstance(
            Session.class.getClassLoader(),
            new Class<?>[] {Session.class},
            (proxy, method, arguments) -> {
              try {
                return switch (method.getName()) {
                  case "gatherReadableFacts" ->
                      facts(guard, node, (List<FactRequest<?>>) arguments[0]);
                  case "send" -> answer(guard, node, (NodeQuery<?>) arguments[0]);
                  case "ask" ->
                      QueryResult.of(
                          (NodeQuery<?>) arguments[0],
                          answer(guard, node, (NodeQuery<?>) arguments[0]));
                  default -> method.invoke(node, arguments);
                };
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private static Facts facts(ViewerGuard guard, Session node, List<FactRequest<?>> requests)
      throws IOException {
    Reply reply =
        guard.answer(
            new Request.CollectFacts(requests),
            _ -> new Reply.CollectedFacts(node.gatherReadableFacts(requests)));
    return ((Reply.CollectedFacts) reply).facts();
  }

  private Answer answer(ViewerGuard guard, Session node, NodeQuery<?> query) throws IOException {
    Reply reply =
        guard.answer(
            new Request.Query(query),
            admitted -> new Reply.Answered(node.send(((Request.Query) admitted).query())));
    Answer answer = ((Reply.Answered) reply).answer();
    if (answer.equals(new Answer.Failure(ViewerGuard.REFUSED, true))) {
      refused.add(query);
    }
    return answer;
  }
}
