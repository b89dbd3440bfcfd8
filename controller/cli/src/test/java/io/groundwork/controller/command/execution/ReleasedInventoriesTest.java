package io.groundwork.controller.command.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Component;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the examples of released versions keep their meaning. Beside each is a file with the
 * values that its version read from it, after the hosts that have them. Neither may be changed.
 */
class ReleasedInventoriesTest {
  private static final SecretSource SECRETS =
      new SecretSource() {
        @Override
        public String variable(String name) {
          return "value of " + name;
        }

        @Override
        public TextFile file(Path path) {
          return new TextFile("text of " + path.getFileName(), false);
        }
      };

  static List<Path> examples() throws IOException {
    List<Path> examples = new ArrayList<>();
    for (String version : List.of("1.0.0", "1.1.0", "1.2.0", "1.3.0", "1.4.0", "1.5.0", "1.6.0")) {
      try (Stream<Path> files = Files.list(Path.of("src/test/resources/inventories-" + version))) {
        files.filter(file -> file.toString().endsWith(".yaml")).sorted().forEach(examples::add);
      }
    }
    return examples;
  }

  @ParameterizedTest
  @MethodSource("examples")
  void anExampleLoadsAsBefore(Path example) throws IOException, ReflectiveOperationException {
    ComponentRegistry registry = new ComponentRegistry();
    LoadResult result = InventoryLoader.load(example, registry.schemas(), SECRETS);
    for (Component component : registry.components().values()) {
      component.validate(result.inventory(), result.checks());
    }
    Set<String> values = new TreeSet<>();
    for (Host host : result.inventory().hosts().values()) {
      flatten(host.name() + " ", host, values);
    }

    List<String> lines = Files.readAllLines(Path.of(example.toString().replace(".yaml", ".txt")));
    String[] hosts = {};
    for (String line : lines) {
      if (!line.startsWith(" ")) {
        hosts = line.split(" ", -1);
        continue;
      }
      for (String host : hosts) {
        assertThat(values).contains(host + " " + line.strip());
      }
    }
    assertThat(hosts).isNotEmpty();
  }

  private static void flatten(String path, Object value, Set<String> into)
      throws ReflectiveOperationException {
    if (value instanceof Secret secret) {
      into.add(path + "=" + secret.reveal());
    } else if (value instanceof Record record) {
      for (RecordComponent component : record.getClass().getRecordComponents()) {
        component.getAccessor().setAccessible(true);
        flatten(path + "/" + component.getName(), component.getAccessor().invoke(record), into);
      }
    } else if (value instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        flatten(path + "/" + entry.getKey(), entry.getValue(), into);
      }
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        flatten(path + "/" + i, list.get(i), into);
      }
    } else if (value != null) {
      into.add(path + "=" + value);
    } else if (path.matches(".*/nfs/exports/\\d+/mode")) {
      // This default is now applied on the host, and only to a directory that is created.
      into.add(path + "=0755");
    } else if (path.endsWith("/nodePort")) {
      // These defaults are gone. A cluster that has the port keeps it, and install asks for the
      // line.
      into.add(path + (path.contains("/kafka-console/") ? "=30080" : "=30092"));
    }
  }
}
