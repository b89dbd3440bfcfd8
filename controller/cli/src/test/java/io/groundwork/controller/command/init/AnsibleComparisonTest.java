package io.groundwork.controller.command.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.inventory.ComponentSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Compares what init takes from generated inventories with what ansible-inventory lists. */
class AnsibleComparisonTest {
  private static final Path PROGRAM = Path.of("/usr/bin/ansible-inventory");
  private static final List<ComponentSchema> SCHEMAS = new ComponentRegistry().schemas();
  private static final YAMLMapper YAML = new YAMLMapper();

  /** A group can be the child of an earlier one. Their order is not the alphabet's. */
  private static final List<String> GROUPS = List.of("site", "Zone", "mq", "eu_west", "a1", "big");

  @TempDir private Path folder;
  private Random random = new Random(0);
  private final Set<String> hosts = new TreeSet<>();
  private int values;

  /** A group as one file describes it. Hosts are by their pattern. */
  private record Group(
      Map<String, Map<String, Object>> hosts, Map<String, Object> vars, List<String> children) {}

  @BeforeEach
  void requireAnsible() {
    boolean isHere = Files.isExecutable(PROGRAM);
    if (System.getenv("GROUNDWORK_NO_SKIP") != null) {
      assertThat(isHere).as(PROGRAM + " is installed").isTrue();
    }
    assumeTrue(isHere, "there is no ansible-inventory (Debian: apt install ansible-core)");
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("ansible.seeds", 6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void namesAddressesPortsAndUsersAreThoseOfAnsible(int seed) throws Exception {
    random = new Random(seed);
    Path source = folder.resolve("inventory");
    switch (seed % 3) {
      case 0 -> source = put("inventory/hosts", ini(groups()));
      case 1 -> source = put("inventory/hosts.yml", yaml(groups()));
      default -> {
        put("inventory/10-first", ini(groups()));
        put("inventory/20-more/second.yml", yaml(groups()));
        put("inventory/9-third", ini(groups()));
        put("inventory/10-first.bak", "forgotten");
        put("inventory/README.md", "Hosts");
      }
    }
    List.of("inventory/", "").forEach(this::putVariableFiles);

    assertThat(ofInit(source)).isEqualTo(ofAnsible(source));
  }

  private Map<String, Group> groups() {
    Map<String, Group> groups = new LinkedHashMap<>();
    for (String name : Stream.concat(Stream.of("ungrouped", "all"), GROUPS.stream()).toList()) {
      Map<String, Map<String, Object>> members = new LinkedHashMap<>();
      for (int i = random.nextInt(4); i > 0; i--) {
        addHost(members);
      }
      Map<String, Object> variables = variables();
      List<String> children = List.of();
      if (GROUPS.contains(name)) {
        children =
            GROUPS.stream().skip(GROUPS.indexOf(name) + 1L).filter(each -> oneIn(6)).toList();
        if (oneIn(3)) {
          variables.put("ansible_group_priority", random.nextInt(12));
        }
      }
      groups.put(name, new Group(members, variables, children));
    }
    return groups;
  }

  private void addHost(Map<String, Map<String, Object>> members) {
    String port = oneIn(4) ? ":" + (2000 + values++) : "";
    if (oneIn(4)) {
      List<String> ranges =
          List.of("r[08:11].lan", "r[9:13:2].lan", "[a:c]-x", "d[1:2]-[a:b]", "z[0:1]");
      members.put(ranges.get(random.nextInt(ranges.size())) + port, variables());
      hosts.addAll(List.of("r09.lan", "b-x"));
    } else {
      String name = "h" + random.nextInt(12);
      hosts.add(name);
      members.put(name + port, hostVariables());
    }
  }

  /** No value occurs twice, so each shows where it has come from. */
  private Map<String, Object> variables() {
    Map<String, Object> variables = new TreeMap<>();
    if (oneIn(3)) {
      variables.put(oneIn(12) ? "ansible_ssh_user" : "ansible_user", "u" + values++);
    }
    if (oneIn(3)) {
      variables.put(oneIn(12) ? "ansible_ssh_port" : "ansible_port", 2000 + values++);
    }
    return variables;
  }

  private Map<String, Object> hostVariables() {
    Map<String, Object> variables = variables();
    if (oneIn(2)) {
      int number = values++;
      variables.put(
          oneIn(8) ? "ansible_ssh_host" : "ansible_host",
          "10.0." + number / 250 + "." + (number % 250 + 1));
    }
    return variables;
  }

  private boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  private String ini(Map<String, Group> groups) {
    StringBuilder text = new StringBuilder();
    groups.forEach((name, group) -> {
      text.append(name.equals("ungrouped") ? "" : "[" + name + "]\n");
      group
          .hosts()
          .forEach((pattern, own) ->
              text.append(pattern + pairs(own, " ") + (oneIn(4) ? " # old\n" : "\n")));
      text.append("[" + name + ":vars]" + pairs(group.vars(), "\n") + "\n");
      if (!group.children().isEmpty()) {
        text.append("[" + name + ":children]\n" + String.join("\n", group.children()) + "\n");
      }
    });
    return text.toString();
  }

  private String pairs(Map<String, Object> variables, String before) {
    StringBuilder text = new StringBuilder();
    variables.forEach(
        (name, value) -> text.append(before + name + "=" + (oneIn(4) ? "'" + value + "'" : value)));
    return text.toString();
  }

  private static String yaml(Map<String, Group> groups) {
    ObjectNode all = YAML.createObjectNode();
    groups.forEach((name, group) -> {
      ObjectNode node = all.putObject(name);
      node.set("hosts", YAML.valueToTree(group.hosts()));
      node.set("vars", YAML.valueToTree(group.vars()));
      group.children().forEach(node.putObject("children")::putNull);
    });
    return all.toPrettyString();
  }

  private void putVariableFiles(String base) {
    Stream.concat(Stream.of("all", "ungrouped"), GROUPS.stream())
        .forEach(name -> putVariables(base + "group_vars/" + name, this::variables));
    hosts.forEach(name -> putVariables(base + "host_vars/" + name, this::hostVariables));
  }

  private void putVariables(String place, Supplier<Map<String, Object>> variables) {
    List<String> endings =
        oneIn(3)
            ? List.of("/a.yml", "/b/c", "/d.json", "/e.txt", ".yml")
            : List.of("", ".yml", ".yaml", ".json");
    for (String ending : endings) {
      if (oneIn(4)) {
        put(place + ending, YAML.valueToTree(variables.get()).toString());
      }
    }
  }

  private Path put(String name, String text) {
    try {
      Files.createDirectories(folder.resolve(name).getParent());
      return Files.writeString(folder.resolve(name), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns USER@ADDRESS:PORT by host. */
  private Map<String, String> ofInit(Path source) throws IOException {
    var starter = new StarterAnsible(SCHEMAS, source, List.of("nfs"), folder);
    JsonNode written = YAML.readTree(starter.text(SudoPassword.NONE, folder));
    Map<String, String> logins = new TreeMap<>();
    for (Map.Entry<String, JsonNode> host : written.get("hosts").properties()) {
      ObjectNode ssh = (ObjectNode) written.get("ssh").deepCopy();
      host.getValue()
          .path("ssh")
          .properties()
          .forEach(each -> ssh.set(each.getKey(), each.getValue()));
      logins.put(
          host.getKey(),
          ssh.path("user").asString("")
              + "@"
              + host.getValue().get("address").asString("")
              + ":"
              + ssh.path("port").asString("22"));
    }
    return logins;
  }

  private Map<String, String> ofAnsible(Path source) throws Exception {
    Path output = folder.resolve("list.json");
    Path errors = folder.resolve("errors.txt");
    ProcessBuilder command =
        new ProcessBuilder(PROGRAM.toString(), "-i", source.toString(), "--list")
            .directory(folder.toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile());
    command.environment().keySet().removeIf(name -> name.startsWith("ANSIBLE_"));
    command
        .environment()
        .putAll(
            Map.of(
                "HOME",
                folder.toString(),
                "LC_ALL",
                "C.UTF-8",
                "ANSIBLE_CONFIG",
                put("empty.cfg", "").toString()));
    assertThat(command.start().waitFor()).as(Files.readString(errors)).isZero();
    assertThat(errors).content().doesNotContain("Unable to parse");
    JsonNode list = YAML.readTree(output.toFile());
    Map<String, String> logins = new TreeMap<>();
    for (JsonNode group : list) {
      for (JsonNode host : group.path("hosts")) {
        JsonNode own = list.at("/_meta/hostvars").path(host.asString(""));
        logins.put(
            host.asString(""),
            value(own, "user", "root")
                + "@"
                + value(own, "host", host.asString(""))
                + ":"
                + value(own, "port", "22"));
      }
    }
    return logins;
  }

  /** Ansible's connection takes the older name of a variable if both are set. */
  private static String value(JsonNode variables, String name, String otherwise) {
    return variables
        .path("ansible_ssh_" + name)
        .asString(variables.path("ansible_" + name).asString(otherwise));
  }
}
