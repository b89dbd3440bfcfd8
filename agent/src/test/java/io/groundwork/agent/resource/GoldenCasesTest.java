package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.data.UnservedReplicaSearch;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QuotaQuery.Quota;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.agent.query.RetentionLimit;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.query.UnservedReplica;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import io.groundwork.agent.resource.kubernetes.ReleaseObjects;
import io.groundwork.agent.topics.Acceptance;
import io.groundwork.agent.topics.WantedTopic;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the golden cases of every resource type: node state and resource lead to drift, steps or an
 * error. The cases are in cases/KIND.txt in this package's test resources, separated by titles.
 */
public class GoldenCasesTest {

  /** Holds the lines of a case by section. */
  record Case(String title, Map<String, List<String>> sections) {
    List<String> of(String section) {
      return sections.getOrDefault(section, List.of());
    }
  }

  @TestFactory
  Stream<DynamicTest> cases() {
    return Resource.types().stream()
        .filter(kind -> !List.of(Archive.class, ProgramFile.class, KeyStores.class).contains(kind))
        .filter(kind ->
            !List.of(Takeover.class, Takeover.Confirmed.class, HandBack.class).contains(kind))
        .filter(
            kind -> kind.getNestHost() != FoundState.class) // FoundStateTest spans several runs.
        .filter(kind -> kind.getNestHost() != ViewerLogin.class) // See ViewerLoginTest.
        .filter(kind -> kind != MetadataReplaced.class) // MetadataReplacedTest moves real files.
        .filter(kind -> kind.getNestHost() != RuntimeChange.class) // See RuntimeChangeTest.
        .flatMap(kind -> cases(name(kind)));
  }

  /** Returns the type's name, for a nested type with the outer one: {@code File.Reverted}. */
  private static String name(Class<?> kind) {
    return kind.getName().substring(kind.getPackageName().length() + 1).replace('$', '.');
  }

  private static Stream<DynamicTest> cases(String kind) {
    List<Case> cases = read("cases/" + kind + ".txt");
    assertThat(cases).as("cases of " + kind).isNotEmpty();
    return cases.stream()
        .map(each -> DynamicTest.dynamicTest(kind + ": " + each.title(), () -> check(each)));
  }

  private static void check(Case golden) throws IOException {
    FakeNode node = new FakeNode();
    golden.of("node").forEach(node::define);
    Resource resource = resource(golden.of("resource").get(0));
    List<String> drift = new ArrayList<>();
    String error = "";
    try {
      Drift seen = resource.observe(node);
      seen.differences().forEach(d -> drift.add(words(d)));
      assertThat(node.steps).as("steps of an observation").isEmpty();
      if (!seen.isEmpty()) {
        resource.apply(node, seen);
        assertThat(resource.observe(node).differences()).as("drift afterwards").isEmpty();
      }
    } catch (IOException e) {
      error = e.getMessage();
    }
    assertThat(drift).as("drift").isEqualTo(golden.of("drift"));
    assertThat(node.steps).as("steps").isEqualTo(golden.of("steps"));
    assertThat(error.replace("\n", "\\n"))
        .as("error")
        .isEqualTo(String.join(" ", golden.of("error")));
    assertThat(node.allCommandsRan()).as("all expected commands ran").isTrue();
  }

  private static String words(Difference difference) {
    String text = difference.what() + ": " + difference.seen() + " -> " + difference.wanted();
    return text.replace("\n", "\\n").replace("\t", "\\t");
  }

  /** Parses a line such as {@code File path=/a content=x\n ...}. Lists are separated by commas. */
  private static Resource resource(String line) {
    String[] words = line.split(" ", 2);
    Class<?> kind =
        Resource.types().stream().filter(c -> name(c).equals(words[0])).findFirst().orElseThrow();
    Map<String, String> values = new LinkedHashMap<>();
    for (String pair : words[1].split(" (?=[a-z][a-zA-Z]*=)", -1)) {
      int equals = pair.indexOf('=');
      values.put(pair.substring(0, equals), pair.substring(equals + 1).replace("\\n", "\n"));
    }
    try {
      RecordComponent[] components = kind.getRecordComponents();
      Class<?>[] types =
          Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      Object[] arguments =
          Arrays.stream(components).map(c -> value(c, values.get(c.getName()))).toArray();
      var constructor = kind.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return (Resource) constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(line, e);
    }
  }

  private static Object value(RecordComponent component, String text) {
    Class<?> type = component.getType();
    if (type == boolean.class) {
      return Boolean.parseBoolean(text);
    }
    if (type == int.class) {
      return Integer.parseInt(text);
    }
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants())
          .filter(each -> each.toString().equals(text))
          .findFirst()
          .orElseThrow();
    }
    if (type == ReleaseObjects.Initialization.class && text != null) {
      String[] parts = text.split("\\|", -1);
      return new ReleaseObjects.Initialization(
          parts[0], List.of(parts[1].split(",", -1)), parts[2]);
    }
    if (type == HelmChart.Source.class) {
      return new HelmChart.Source("/chart.tgz", "lb.tgz", text);
    }
    if (type == HelmChart.Values.class) {
      return new HelmChart.Values(List.of("password: hunter22"), text, List.of("hunter22"));
    }
    if (type == NamedPorts.class) {
      return text == null ? null : new NamedPorts(List.of(9092), text.equals("corrected"));
    }
    if (type == ExpiredSegments.class) {
      String[] parts = text.split(":", -1);
      return new ExpiredSegments(
          List.of(parts[0]), Map.of(parts[1], new RetentionLimit(0, Long.parseLong(parts[2]))));
    }
    if (type == UnservedReplicaSearch.class) {
      return new UnservedReplicaSearch(List.of(text), List.of());
    }
    if (type == StaleRegistrations.class) {
      return null;
    }
    if (type == MirrorRoute.class) {
      return FakeMirrors.route("prod", "a1:9092", "", List.of(text));
    }
    if (type == File.class) {
      String[] parts = text.split(":", 2);
      return File.ofRecord(parts[0], parts[1]);
    }
    if (component.getDeclaringRecord() == KafkaLogLevels.class && type == NodeQuery.class) {
      return new KafkaQuery.SetLogLevels("h:9092", false, 1, Map.of("", text), 1000);
    }
    if (type == ProgramSettings.class) {
      String[] parts = text.split(":", 2);
      return new ProgramSettings(Map.of(parts[0], parts[1]), Map.of(), "", "");
    }
    if (type == long.class) {
      return Long.parseLong(text);
    }
    if (type == List.class) {
      List<String> items = text.isEmpty() ? List.of() : List.of(text.split(",", -1));
      String of = component.getGenericType().getTypeName();
      if (of.contains("WantedTopic")) {
        return items.stream().map(GoldenCasesTest::topic).toList();
      }
      if (of.contains("UnservedReplica")) {
        return items.stream().map(id -> new UnservedReplica.Topic("t", id)).toList();
      }
      if (of.contains("Acceptance")) {
        return items.stream().map(GoldenCasesTest::acceptance).toList();
      }
      if (of.contains("RestEndpoint")) {
        return items.stream()
            .map(each -> each.split(":", 2))
            .map(parts -> new RestEndpoint(parts[0], Integer.parseInt(parts[1]), null))
            .toList();
      }
      if (of.contains("Part")) {
        return items.stream()
            .map(each -> each.split(":", 2))
            .map(parts -> new DamagedFiles.Part(parts[0], parts[1], DamagedFiles.Content.REPLICA))
            .toList();
      }
      if (of.contains("SaslMechanism")) {
        return items.stream().map(SaslMechanism::valueOf).toList();
      }
      if (of.contains("Quota")) {
        return items.stream().map(GoldenCasesTest::quota).toList();
      }
      if (of.contains("Wanted")) {
        return items.stream().map(GoldenCasesTest::wanted).toList();
      }
      return of.contains("Export") ? items.stream().map(GoldenCasesTest::export).toList() : items;
    }
    if (type == Map.class) {
      Map<String, List<String>> map = new LinkedHashMap<>();
      for (String entry : text.isEmpty() ? new String[0] : text.split(",", -1)) {
        String[] pair = entry.split("=", 2);
        map.computeIfAbsent(pair[0], k -> new ArrayList<>()).add(pair[1]);
      }
      boolean plain = !component.getGenericType().getTypeName().contains("List");
      Map<String, String> single = new LinkedHashMap<>();
      map.forEach((key, values) -> single.put(key, String.join(",", values)));
      return plain ? single : map;
    }
    return type == ConditionalCommand.class ? command(text) : text;
  }

  /** Parses {@code RUN|UNLESS|UNDO}, each a program without arguments. */
  private static ConditionalCommand command(String text) {
    String[] parts = text.split("\\|", -1);
    return new ConditionalCommand(List.of(parts[0]), "", List.of(parts[1]), List.of(parts[2]), 60);
  }

  /** Parses {@code NAME:PARTITIONS}. */
  private static WantedTopic topic(String text) {
    String[] parts = text.split(":", -1);
    return new WantedTopic(parts[0], Integer.valueOf(parts[1]), null, Map.of(), List.of());
  }

  /** Parses {@code TOPIC:SETTING:VALUE}. */
  private static Acceptance acceptance(String text) {
    String[] parts = text.split(":", -1);
    return new Acceptance(parts[0], parts[1], parts[2], 1);
  }

  /** Parses {@code USER:KIND:VALUE}. */
  private static Quota quota(String text) {
    String[] parts = text.split(":", -1);
    return new Quota(parts[0], parts[1], parts[2]);
  }

  /** Parses {@code PATH:CLIENT:OPTION+OPTION}. */
  private static Exports.Export export(String text) {
    String[] parts = text.split(":", -1);
    return new Exports.Export(parts[0], parts[1], List.of(parts[2].split("\\+", -1)));
  }

  /** Parses {@code NAME:VERSION:HELD}. */
  public static Packages.Wanted wanted(String text) {
    String[] parts = text.split(":", -1);
    return new Packages.Wanted(parts[0], parts[1], parts[2].equals("held"));
  }

  private static List<Case> read(String file) {
    List<Case> cases = new ArrayList<>();
    List<String> into = new ArrayList<>();
    for (String line : text(file).split("\n", -1)) {
      if (line.startsWith("== ")) {
        cases.add(new Case(line.substring(3), new LinkedHashMap<>()));
      } else if (line.endsWith(":") && !line.startsWith(" ")) {
        into = new ArrayList<>();
        cases.get(cases.size() - 1).sections().put(line.substring(0, line.length() - 1), into);
      } else if (line.startsWith("  ")) {
        into.add(line.substring(2));
      }
    }
    return cases;
  }

  private static String text(String file) {
    try (InputStream in = GoldenCasesTest.class.getResourceAsStream(file)) {
      assertThat(in).as(file).isNotNull();
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
