package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.mirror.WriteBlock;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateAclsResult;
import org.apache.kafka.clients.admin.DeleteAclsResult;
import org.apache.kafka.clients.admin.DescribeAclsResult;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteBlocksTest {
  private final Set<AclBinding> entries = new HashSet<>();
  private final WriteBlocks blocks =
      new WriteBlocks(
          (Admin)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {Admin.class},
                  (proxy, method, arguments) -> answer(method.getName(), arguments)),
          new QueryDeadline(10_000));

  private Object answer(String method, Object[] arguments) throws ReflectiveOperationException {
    return switch (method) {
      case "createAcls" -> {
        ((Collection<?>) arguments[0]).forEach(each -> entries.add((AclBinding) each));
        yield result(CreateAclsResult.class, Map.of());
      }
      case "deleteAcls" -> {
        ((Collection<?>) arguments[0])
            .forEach(each -> entries.removeIf(((AclBindingFilter) each)::matches));
        yield result(DeleteAclsResult.class, Map.of());
      }
      case "listTopics" -> {
        var topics =
            Stream.of("orders", "groundwork-connect-offsets")
                .collect(
                    Collectors.toMap(
                        name -> name, name -> new TopicListing(name, Uuid.ONE_UUID, false)));
        yield result(ListTopicsResult.class, KafkaFuture.completedFuture(topics));
      }
      default ->
          result(DescribeAclsResult.class, KafkaFuture.completedFuture(List.copyOf(entries)));
    };
  }

  private static Object result(Class<?> type, Object content) throws ReflectiveOperationException {
    var constructor = type.getDeclaredConstructors()[0];
    constructor.setAccessible(true);
    return constructor.newInstance(content);
  }

  private void set(String name, String... topics) throws UnansweredException, InterruptedException {
    blocks.set(
        name,
        new MirrorSelection(
            "prod", new NamePatterns(List.of(topics)), new NamePatterns(List.of()), ""));
  }

  private List<String> denied() {
    return entries.stream()
        .filter(each -> each.entry().principal().equals("User:*"))
        .map(each -> WriteBlocks.text(each.pattern()))
        .toList();
  }

  @Test
  void liftingABlockKeepsThatOfAnotherMirrorAndAnOperatorsOwnDenial()
      throws UnansweredException, InterruptedException {
    AclBinding own =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "old", PatternType.LITERAL),
            new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.DENY));
    entries.add(own);
    set("first", "orders", "audit-*", "old");
    set("second", "orders");
    assertThat(denied()).containsExactlyInAnyOrder("orders", "audit-*", "old");
    assertThat(WriteBlocks.without(entries)).containsExactly(own);

    blocks.lift("first");

    assertThat(denied()).containsExactlyInAnyOrder("orders", "old");
    assertThat(blocks.read().all())
        .containsExactly(new WriteBlock("second", new NamePatterns(List.of("orders"))));
  }

  @Test
  void aStarLeavesTheWorkersOfTheSourceTheirTopics()
      throws UnansweredException, InterruptedException {
    set("all", "*");

    assertThat(denied()).containsExactly("orders");
  }

  @ParameterizedTest
  @CsvSource({
    "*, other, orders, *",
    "ord*, other, ord*, ''",
    "ord*, orders-test, orders, ord*",
    "ord*, orders, '', ord*",
    "groundwork-*, other, '', groundwork-*",
    "orders, orders, '', ''"
  })
  void theScopeNamesWhatIsDeniedAndWhereNewTopicsAreNot(
      String topics, String exclude, String covered, String open)
      throws UnansweredException, InterruptedException {
    MirrorSelection selection =
        MirrorSelection.named("prod")
            .withTopics(new NamePatterns(List.of(topics)), new NamePatterns(List.of(exclude)));

    MirrorAnswer.BlockScope scope = blocks.scope(selection);
    blocks.set("all", selection);

    assertThat(scope.denied()).hasToString(covered);
    assertThat(scope.open()).hasToString(open);
    assertThat(denied()).isEqualTo(scope.denied().first());
  }
}
