package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.facts.Facts.Listener;
import io.groundwork.agent.node.NodeView.PathStatus.Kind;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.engine.facts.GatherFacts;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordFiller;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that facts of any content cause no internal error, which would end the run for all other
 * hosts. They may cause checks to fail.
 */
class HostileFactsTest {
  private static final String UNIT = "ExecStart=/opt/jdk/x/bin/java -Dgroundwork.protocol=";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\n",
        "x",
        "-1",
        "99999999999999999999",
        "{",
        "{\"exec-opts\": [{}]}",
        "=",
        "server.=\nserver.1=\nserver.1=a:b:c;d\nserver.999999999999=x",
        "broker.id=x\ncluster.id=\nnode.id=99999999999",
        "cluster=x\ncluster.id=x\ncontrollers=3000@,@:,3001@a:9093:\nnode.id=1",
        "dynamicConfigFile=",
        UNIT + " /opt/kafka/../x /opt/kafka/3./x /opt/zookeeper/9.x/y /run/zookeeper/zoo.cfg\n",
        "a b c d e f\na b\n\t"
      })
  void hostileFactsCauseNoInternalError(String text) {
    expectNoInternalError(PlanContextBuilder.threeNodes(), text);
    expectNoInternalError(PlanContextBuilder.kafka4(), text);
  }

  private static void expectNoInternalError(PlanContextBuilder cluster, String text) {
    Map<String, Facts> facts = new HashMap<>(cluster.planContext().facts());
    Inventory inventory = cluster.planContext().inventory();
    for (String host : List.of("node1", "node2")) {
      facts.put(host, hostile(inventory, inventory.hosts().get(host), text));
      PlanContext context = new PlanContext(inventory, facts, cluster.archives());
      for (Component component : ServiceLoader.load(Component.class)) {
        if (!context.hostsWith(component.schema().name()).isEmpty()) {
          assertThatCode(() -> component.preflight(context, new Findings()))
              .as("preflight of " + component.schema().name())
              .doesNotThrowAnyException();
          assertThatCode(() -> component.phases(context))
              .as("phases of " + component.schema().name())
              .doesNotThrowAnyException();
          if (component instanceof ClusteredComponent clustered) {
            assertThatCode(() -> clustered.stages(context))
                .as("migration steps of " + component.schema().name())
                .doesNotThrowAnyException();
          }
        }
      }
    }
  }

  private static Facts hostile(Inventory inventory, Host host, String text) {
    FileFact file = new RecordFiller(text, -1, Map.of("kind", Kind.FILE)).fill(FileFact.class);
    FactsBuilder machine = new FactsBuilder(host.name(), host.address());
    List<FactRequest<?>> requests =
        GatherFacts.requests(
            ServiceLoader.load(Component.class).stream().map(ServiceLoader.Provider::get).toList(),
            inventory,
            host);
    Map<FactRequest<?>, FactAnswer> answers = new HashMap<>();
    for (FactRequest<?> request : requests) {
      boolean isRecord = InstalledCluster.REQUESTS.contains(request);
      answers.put(
          request,
          !isRecord && (request instanceof PathState || request instanceof FactRequest.OfText)
              ? new Fact.FileText(file, text)
              : machine.answer(request));
    }
    Map<String, ?> kafka = Map.of("unit", "kafka.service");
    Map<String, ?> zookeeper = Map.of("unit", "zookeeper.service", "port", 2181);
    List<Listener> listeners =
        Stream.of(kafka, zookeeper)
            .map(known -> new RecordFiller(text, -1, known).fill(Listener.class))
            .toList();
    return new RecordFiller(text, -1, Map.of("answers", answers, "listeners", listeners))
        .fill(Facts.class);
  }
}
