package io.groundwork.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.NodeQuery;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QueryDispatcherTest {
  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(QueryDispatcherTest::records)
        : Stream.<Class<?>>of(type).filter(Class::isRecord);
  }

  @Test
  void itAnswersExactlyTheQueriesThatTheAgentPassesOn() {
    assertThat(new QueryDispatcher().types())
        .containsExactlyInAnyOrderElementsOf(
            records(NodeQuery.class).filter(NodeQuery.Probed.class::isAssignableFrom).toList());
  }
}
