package io.groundwork.controller.lab.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubernetes.ChartValues;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Gives real helm the same lines from an inventory and in a file. It needs no hosts. */
@Tag(Suite.CHARTS)
@OnLab(own = true)
class InlineValuesIT {
  private static final String INVENTORY =
      """
      cluster: lab
      hosts: {cp1: {address: 127.0.0.1, roles: [kubeadm], kubeadm: {node: control-plane}}}
      components:
        kubeadm:
          version: 1.34.3
          cluster:
            manifests:
              shop:
                chart: shop.tgz
                values:
      """;

  private static final List<String> KNOWN =
      List.of(
          ("1.0 0.50 1.10 -0.0 -0 007 089 0644 0o17 0x1F 0B11 1_000 1e3 1E+3 1e999 .5 .5_0 ._5 5. +1 1:30 2020-01-01"
                  + " 2020-01-01T10:00:00Z 9007199254740993 12345678901234567890 0xFFFFFFFFFFFFFFFF +0xFFFFFFFFFFFFFFFF"
                  + " 0.00001 12345678.5 y N yes yEs Off TRUE tRUE null Null nULL ~ = 1.2.3 10Gi 50% é {} []")
              .split(" "));

  private static final List<String> FORMS =
      List.of(
          "",
          "%s",
          "%s",
          "%s",
          "%s",
          "'%s'",
          "\"%s\\t\\u00e9\\n\"",
          "!!str %s",
          "%s # comment",
          "[%s, a]",
          "{configData: {a: %s}}",
          "\n  -\n  - %s",
          "\n  9000: %s\n  'on':\n  a.b/c: []",
          "|\n  %s\n\n   b",
          ">-\n  %s\n  b",
          "|+\n  %s \n",
          "a\n  %s",
          "\n  a: &a {b: %s, c: 1}\n  d: {<<: *a, c: 2}\n  '<<': *a");

  private final ChartFiles files = ChartFiles.create();
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void helmGetsTheSameValuesAndGroundworkKnowsThem(int major) throws IOException {
    Files.createDirectories(folder.resolve("shop/templates"));
    Files.writeString(
        folder.resolve("shop/Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
    Files.writeString(
        folder.resolve("shop/templates/all.yaml"), "values: {{ toJson .Values | b64enc }}");
    String lines = lines(new Random(major));
    Path file = Files.writeString(folder.resolve("hosts.yaml"), INVENTORY + lines.indent(12));
    var schemas = Components.load().stream().map(Component::schema).toList();
    Inventory inventory =
        InventoryLoader.load(file, schemas, SecretSource.ofThisMachine()).inventory();
    var entry = KubernetesCluster.of(inventory).orElseThrow().settings().charts().get("shop");
    ChartValues values = ChartValues.of(inventory, entry);

    JsonNode inline = render(major, values.texts().getFirst());
    JsonNode ofFile = render(major, lines);

    assertThat(inline.propertyNames()).hasSizeGreaterThan(4000).isEqualTo(ofFile.propertyNames());
    assertSoftly(softly ->
        ofFile
            .properties()
            .forEach(each -> {
              String key = each.getKey();
              softly.assertThat(inline.get(key)).as(key).isEqualTo(each.getValue());
              JsonNode known = values.leaves().get(key);
              if (known != null) {
                softly
                    .assertThat(known.getNodeType())
                    .as(key)
                    .isEqualTo(each.getValue().getNodeType());
              }
              if (known != null && known.isNumber()) {
                softly
                    .assertThat(known.doubleValue())
                    .as(key)
                    .isCloseTo(each.getValue().asDouble(), offset(0.0));
              }
            }));
  }

  private static String lines(Random random) {
    StringBuilder lines = new StringBuilder();
    KNOWN.forEach(word -> lines.append("'known %1$s': %1$s\n".formatted(word)));
    for (int i = 0; i < 5000; i++) {
      String word =
          random.nextInt(4) == 0
              ? KNOWN.get(random.nextInt(KNOWN.size() - 2))
              : likeANumber(random);
      String form =
          FORMS.get(random.nextInt(FORMS.size())).replace("&a", "&a" + i).replace("*a", "*a" + i);
      lines.append("'%d %s': %s\n".formatted(i, word, form.replace("%s", word)));
    }
    return lines.toString();
  }

  private static String likeANumber(Random random) {
    List<String> starts = List.of("", "", "", "0", "-", "+", ".", "0x", "0b", "0o", "-0x");
    String characters = "00011789._eE-+F";
    StringBuilder word = new StringBuilder(starts.get(random.nextInt(starts.size())));
    word.append(random.nextInt(10));
    random
        .ints(random.nextInt(5), 0, characters.length())
        .forEach(i -> word.append(characters.charAt(i)));
    return word.toString();
  }

  private JsonNode render(int major, String values) throws IOException {
    Path file = Files.writeString(folder.resolve("values.yaml"), values);
    List<String> command =
        List.of(files.helm(major), "template", folder + "/shop", "--values=" + file);
    String out =
        RunningCommand.start(Map.of(), command).await(Duration.ofMinutes(1)).expectExit(0).out();
    return JsonMapper.shared()
        .readTree(Base64.getDecoder().decode(out.substring(out.lastIndexOf(": ") + 2).strip()));
  }
}
