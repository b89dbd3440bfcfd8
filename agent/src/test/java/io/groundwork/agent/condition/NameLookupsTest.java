package io.groundwork.agent.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.condition.Condition.Lookup;
import io.groundwork.agent.condition.NameLookups.Pending;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NameLookupsTest {

  @Test
  void behindASilentNameServerOnlyOptionalNamesAreGivenUp() throws IOException {
    CompletableFuture<List<String>> silence = new CompletableFuture<>();
    List<Pending> lookups =
        List.of(
            new Pending("node2", silence::get),
            new Pending("kafka3.example.net", () -> List.of("10.77.0.13")));

    List<Lookup> found =
        NameLookups.await(
            lookups, Set.of("node2"), new Lookup("x.invalid", List.of(), 1000, false));
    silence.complete(List.of());

    assertThat(found).map(Lookup::answered).containsExactly(false, true);
    assertThat(found.get(0).millis()).isLessThan(NameLookups.LIMIT_MILLIS);
  }
}
