package io.groundwork.controller.command.init;

import io.groundwork.controller.command.init.HostArguments.HostArgument;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes an inventory for named machines and roles, which can be installed as it is. */
public final class StarterInventory {
  /** Roles of which a cluster has one or three members, however many machines there are. */
  static final List<String> QUORUMS =
      MemberComponent.ALL.stream()
          .filter(MemberComponent::isQuorum)
          .map(each -> each.schema().name())
          .toList();

  static final String AGENT = "agent";
  static final String FIREWALL =
      "firewall: open   # where firewalld runs, opens the ports for these hosts and for clients";
  static final List<String> BASELINE =
      List.of(
          FIREWALL,
          "# clients: [192.0.2.0/24]   # your applications' networks; needs a running firewalld, which admits none without them");

  static final String SECURITY = SecuritySettings.NAME;

  /** A stated encryption is refused beside these, because their pods cannot apply it. */
  private static final List<String> WITHOUT_TLS =
      List.of("kubernetes-kafka", "kubernetes-zookeeper", "pulsar");

  private static final List<String> USERS =
      List.of(
          "users:   # 'groundwork client NAME' writes a user's login",
          "  admin: {administrator: true}",
          "  # orders: {topics: {orders: [read, write]}, groups: [orders-*]}");

  private static final String TOPIC_HINT = "# topics: {orders: {partitions: 6}}";

  private static final String EXPORT_HINT =
      """
        # nfs:   # nothing is exported until you list it
        #   exports: [{path: /srv/nfs, owner: "65534", clients: {192.0.2.0/24: [rw, sync, no_subtree_check, all_squash]}}]
      """;

  private final Map<String, ComponentSchema> schemas = new LinkedHashMap<>();
  private final SettingTypes settingTypes = new SettingTypes();
  private final List<String> roles;

  StarterInventory(Collection<ComponentSchema> components, List<String> roles) {
    components.forEach(schema -> schemas.put(schema.name(), schema));
    this.roles = roles;
    List<String> known =
        components.stream().filter(ComponentSchema::isRole).map(ComponentSchema::name).toList();
    for (String role : roles) {
      if (!known.contains(role)) {
        throw new InvalidInputException(
            "--roles " + role, "unknown role", DidYouMean.hint(role, known));
      }
    }
  }

  /**
   * Returns the text of the inventory.
   *
   * @param hosts as the user typed them, such as {@code root@10.0.0.11-13}
   * @param archives folder with tarballs, which are used instead of downloads
   * @throws InvalidInputException if a host or a role is not valid
   */
  public static String text(
      Collection<ComponentSchema> components, List<String> hosts, List<String> roles, Path archives)
      throws IOException {
    return text(components, hosts, roles, archives, StarterLogin.ofThisUser());
  }

  static String text(
      Collection<ComponentSchema> components,
      List<String> hosts,
      List<String> roles,
      Path archives,
      StarterLogin starterLogin)
      throws IOException {
    StarterInventory starter = new StarterInventory(components, roles);
    StarterLogin.Login login = starterLogin.of(HostArguments.parse("init", hosts));
    List<String> ssh = new ArrayList<>(login.settings());
    ssh.add(NamedHosts.HOST_KEYS);
    String hostsText =
        "# Ids follow from the numbers in the names. Never change them later.\nhosts:\n"
            + starter.hosts(login.hosts());
    return starter.text(ssh, SudoPassword.NONE, archives, Map.of(), hostsText);
  }

  /** Returns the text of an inventory whose machines were not inspected. */
  String text(
      List<String> ssh,
      SudoPassword sudo,
      Path archives,
      Map<String, List<String>> further,
      String hosts)
      throws IOException {
    StarterArchives folder = new StarterArchives(archives);
    Map<String, List<String>> settings = new LinkedHashMap<>(further);
    settings.putAll(withJdk(folder.jdks().newest(java(folder))));
    return """
    # The inventory. %s describes all settings.
    cluster: lab

    ssh:
      %s
    %s
    components:
    %s
    %s\
    """
        .formatted(
            documentation(),
            String.join("\n  ", ssh),
            sudo.line(),
            components(folder, settings, StarterKubernetes.UNINSPECTED),
            hosts);
  }

  /** Returns the path of the documentation: installed packages bring it, too. */
  static String documentation() {
    Path installed = Path.of(System.getProperty("groundwork.home", ""), "docs/guides/inventory.md");
    return Files.exists(installed) ? installed.toString() : "docs/guides/inventory.md";
  }

  /**
   * @param settings further lines by component; none for a component whose settings the hosts have
   */
  String components(
      StarterArchives archives, Map<String, List<String>> settings, StarterKubernetes kubernetes)
      throws IOException {
    StringBuilder text =
        new StringBuilder(block("baseline", settings.getOrDefault("baseline", BASELINE)));
    for (String component : needed()) {
      if (component.equals(StarterKubernetes.COMPONENT)) {
        text.append(kubernetes.block(archives, roles.contains("pulsar")));
        settings.getOrDefault(component, List.of()).forEach(line -> text.append(line.indent(6)));
        continue;
      }
      boolean old = component.equals("kafka") && roles.contains("zookeeper");
      List<String> lines =
          new ArrayList<>(archives.settings(old ? "kafka with zookeeper" : component));
      lines.addAll(settings.getOrDefault(component, List.of()));
      boolean isUnknown = lines.isEmpty() && !settings.containsKey(component);
      if (component.equals("kafka")) {
        lines.add(TOPIC_HINT);
      }
      text.append(block(component, isUnknown ? placeholders(component) : lines));
      if (isUnknown && component.equals("nfs")) {
        text.append(EXPORT_HINT);
      }
    }
    if (needed().contains("kafka")) {
      text.append(block(SECURITY, settings.getOrDefault(SECURITY, security())));
    }
    return text + block(AGENT, settings.getOrDefault(AGENT, List.of()));
  }

  private List<String> security() {
    String encryption =
        needed().stream().anyMatch(WITHOUT_TLS::contains)
            ? "# Kafka on the hosts has TLS and logins by default. The pods have neither."
            : "encryption: required   # TLS, and every client logs in";
    return Stream.concat(Stream.of(encryption), USERS.stream()).toList();
  }

  /** Returns the releases of Java on which the services run, the preferred one first. */
  List<Integer> java(StarterArchives archives) throws IOException {
    if (roles.contains("zookeeper")) {
      return List.of(17, 21, 11, 8);
    }
    boolean isOlder =
        needed().contains("kafka") && JavaVersionCheck.recommendedJava(archives.kafka4()) == 17;
    return isOlder ? List.of(17, 21) : List.of(25, 21, 17);
  }

  /** Returns settings by component with a JDK: for the services, or else only for the agent. */
  Map<String, List<String>> withJdk(List<String> jdk) {
    return needed().contains(HostJdk.NAME)
        ? Map.of(HostJdk.NAME, jdk)
        : Map.of(
            AGENT,
            nested(
                "runtime_jdk:   # for old hosts such as CentOS 7; with newer ones, delete it to spare this download",
                jdk));
  }

  static List<String> nested(String key, List<String> lines) {
    return Stream.concat(Stream.of(key), lines.stream().map(line -> "  " + line)).toList();
  }

  static String block(String component, List<String> lines) {
    return lines.isEmpty()
        ? ""
        : "  " + component + ":\n    " + String.join("\n    ", lines) + "\n";
  }

  Set<String> needed() {
    return needed(roles);
  }

  Set<String> needed(List<String> some) {
    Set<String> needed = new LinkedHashSet<>();
    some.forEach(role -> addWithNeeds(role, needed));
    return needed;
  }

  boolean isWorker(AssignedRoles host) {
    return !host.isControlPlane() && needed(host.roles()).contains(StarterKubernetes.COMPONENT);
  }

  private void addWithNeeds(String component, Set<String> into) {
    ComponentSchema schema = schemas.get(component);
    if (schema != null) {
      schema.needs().forEach(need -> addWithNeeds(need, into));
      into.add(component);
    }
  }

  private List<SettingField> fields(String component) {
    ComponentSchema schema = schemas.get(component);
    return schema == null ? List.of() : settingTypes.of(schema.settings()).fields();
  }

  private List<String> placeholders(String component) {
    return fields(component).stream()
        .filter(SettingField::required)
        .map(field -> field.key() + ": " + YamlText.quoted("<" + field.doc() + ">"))
        .toList();
  }

  private int members(int hosts) {
    return QUORUMS.containsAll(roles) ? hosts : voters(hosts);
  }

  static int voters(int hosts) {
    return hosts < 3 ? 1 : 3;
  }

  /** Returns the roles of one of several hosts, counted from 0. */
  List<String> rolesAt(int index, int hosts) {
    return roles.stream()
        .filter(role -> index < members(hosts) || !QUORUMS.contains(role))
        .toList();
  }

  private String hosts(List<HostArgument> hosts) {
    int total = hosts.stream().mapToInt(HostArgument::count).sum();
    List<String> others = roles.stream().filter(role -> !QUORUMS.contains(role)).toList();
    List<String> quorums = roles.stream().filter(QUORUMS::contains).toList();
    int missing = members(total);
    StringBuilder text = new StringBuilder();
    int position = 1;
    for (HostArgument host : hosts) {
      int members = Math.min(missing, host.count());
      boolean all = members == host.count();
      String address = "address: " + YamlText.quoted(host.address());
      if (host.alias() != null) {
        address += ", ssh: {address: " + YamlText.quoted(host.alias()) + "}";
      }
      boolean controls = position == 1 && needed().contains(StarterKubernetes.COMPONENT);
      String plane = controls ? ", " + StarterKubernetes.controlPlane(total > 1) : "";
      boolean single = host.count() == 1;
      boolean someAreMembers = !all && members > 0 && !quorums.isEmpty();
      String own = single ? ids(host, all ? roles : others, position) + plane : "";
      text.append(line(host.first(host.count()), address, all ? roles : others, own));
      if (someAreMembers) {
        text.append(line(host.first(members), "", quorums, members == 1 ? plane : ""));
      }
      if (controls && !single && !(someAreMembers && members == 1)) {
        text.append("  " + host.first(1) + ": {" + StarterKubernetes.controlPlane(true) + "}\n");
      }
      missing -= members;
      position += host.count();
    }
    return text.toString();
  }

  static String line(String name, String address, List<String> roles, String settings) {
    String separator = address.isEmpty() ? "" : ", ";
    return "  "
        + name
        + ": {"
        + address
        + separator
        + "roles: ["
        + String.join(", ", roles)
        + "]"
        + settings
        + "}\n";
  }

  /** Returns the ids of a single host. Those of a range follow from the names. */
  String ids(HostArgument host, List<String> roles, int position) {
    int number = host.numbers().isEmpty() ? position : Integer.parseInt(host.numbers().get(0));
    return ids(roles, number).entrySet().stream()
        .map(id -> ", " + id.getKey() + ": {" + id.getValue() + "}")
        .collect(Collectors.joining());
  }

  /** Returns the line with the id, by role. */
  Map<String, String> ids(List<String> roles, int number) {
    Map<String, String> ids = new LinkedHashMap<>();
    for (String role : roles) {
      fields(role).stream()
          .filter(field -> field.numberedFrom() >= 0)
          .forEach(field -> ids.put(role, field.key() + ": " + (field.numberedFrom() + number)));
    }
    return ids;
  }
}
