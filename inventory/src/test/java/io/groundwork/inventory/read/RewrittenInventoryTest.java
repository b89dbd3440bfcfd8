package io.groundwork.inventory.read;

import static io.groundwork.inventory.read.InventoryFixture.load;
import static io.groundwork.inventory.read.InventoryFixture.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks that any inventory loads to the same model, in whichever form it is written. */
class RewrittenInventoryTest {
  private static final List<String> TEXTS =
      List.of(
          "a",
          "null",
          "no",
          "1.10",
          "0777",
          "a: b",
          "# c",
          "*d",
          "&e",
          "x,y",
          "it's",
          "a\tb",
          "ä€😀",
          "two\nlines",
          "[1]",
          "{k}",
          "\"q\"",
          "-",
          "<<",
          "~",
          "---",
          " edge ",
          "");

  @Property(tries = 150, seed = "29")
  void anotherFormLoadsToTheSameModel(@ForAll long content, @ForAll long form) {
    Map<String, Object> inventory = inventory(new Random(content));
    LoadResult plain = load(InventoryWriter.plain(inventory).getBytes(StandardCharsets.UTF_8));
    InventoryWriter writer = new InventoryWriter(new Random(form));
    String text = writer.text(inventory);
    LoadResult other = load(writer.bytes(text));

    assertThat(problems(plain)).isEmpty();
    assertThat(problems(other)).as(text).isEmpty();
    assertThat(other.inventory().cluster()).isEqualTo(plain.inventory().cluster());
    assertThat(other.inventory().hosts()).as(text).isEqualTo(plain.inventory().hosts());
  }

  private static Map<String, Object> inventory(Random random) {
    Map<String, Object> hosts = new LinkedHashMap<>();
    for (int i = random.nextInt(3); i >= 0; i--) {
      Map<String, Object> host = new LinkedHashMap<>();
      host.put("address", "10.0." + i + "." + (1 + random.nextInt(200)));
      host.put("roles", some(random, List.of("kafka", "nfs", "kafka-controller")));
      host.put("ssh", ssh(random));
      if (((List<?>) host.get("roles")).contains("kafka")) {
        host.put("kafka", kafka(random));
      }
      hosts.put("h" + i, host);
    }
    int last = 1 + random.nextInt(4);
    hosts.put("k[1-" + last + "]", Map.of("address", "10.1.0.[1-" + last + "]"));
    Map<String, Object> kafka = kafka(random);
    kafka.put("version", "3." + random.nextInt(11) + ".0");
    kafka.put("archive", "/dist/kafka-{version}.tgz");
    Map<String, Object> export =
        Map.of("path", "/e", "clients", Map.of("c", some(random, List.of("rw", "sync"))));
    return Map.of(
        "cluster", pick(random, List.of("prod", "null", "007")),
        "ssh", ssh(random),
        "components",
            Map.of(
                "jdk", Map.of("archive", "/j", "sha512", hex(random)),
                "kafka", kafka,
                "nfs", Map.of("exports", List.of(export))),
        "hosts", hosts);
  }

  private static Map<String, Object> ssh(Random random) {
    return Map.of(
        "agent", String.valueOf(random.nextBoolean()),
        "connect_timeout", String.valueOf(60 * (1 + random.nextInt(3))));
  }

  private static Map<String, Object> kafka(Random random) {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (String name : some(random, List.of("a.b", "c", "d.e.f"))) {
      properties.put(name, pick(random, TEXTS));
    }
    Map<String, Object> kafka = new LinkedHashMap<>();
    kafka.put("heap", pick(random, List.of("512m", "1g", "12g")));
    kafka.put("log_dirs", some(random, List.of("/data/1", "/data/2")));
    kafka.put("rack", pick(random, TEXTS));
    kafka.put("properties", properties);
    return kafka;
  }

  private static String hex(Random random) {
    return String.join(
        "",
        IntStream.range(0, 128).mapToObj(i -> Integer.toHexString(random.nextInt(16))).toList());
  }

  private static String pick(Random random, List<String> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static List<String> some(Random random, List<String> all) {
    List<String> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, 1 + random.nextInt(all.size()));
  }
}
