package io.groundwork.controller.command.init;

import io.groundwork.controller.command.init.HostArguments.HostArgument;
import io.groundwork.controller.command.init.ansible.AnsibleInventory;
import io.groundwork.controller.command.init.ansible.GroupRoles;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.AddressSyntax;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the hosts, logins and groups of an Ansible inventory, and lists what it leaves out.
 */
public final class StarterAnsible {
  private static final String ASSIGN =
      "Give a group a role with --roles GROUP=ROLE, or none with GROUP=none.";
  private static final Map<String, List<String>> ID_VARIABLES =
      Map.of(
          "kafka", List.of("broker_id", "kafka_broker_id", "kafka_id"),
          "zookeeper", List.of("zookeeper_id", "zookeeper_myid", "zk_id", "myid"));

  /** One machine, which may have several names in the file. The first name's variables win. */
  private record Machine(
      List<String> names,
      String login,
      Set<String> roles,
      Map<String, Optional<String>> variables) {}

  private final Path file;
  private final AnsibleInventory ansible;
  private final GroupRoles groups;
  private final StarterInventory starter;
  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private final Set<String> usedVariables = new HashSet<>();

  /**
   * @param wishes each GROUP=ROLE, or a role for all machines that are taken over from the file
   * @throws InvalidInputException if the file or a wish is not valid, or no host gets a role
   */
  public StarterAnsible(Collection<ComponentSchema> components, Path file, List<String> wishes) {
    this(components, file, wishes, Path.of(""));
  }

  StarterAnsible(
      Collection<ComponentSchema> components,
      Path file,
      List<String> wishes,
      Path workingDirectory) {
    this.file = file;
    this.ansible = AnsibleInventory.read(file, workingDirectory);
    this.groups =
        new GroupRoles(
            ansible,
            wishes.stream()
                .map(wish -> wish.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(
                    Collectors.groupingBy(
                        parts -> parts[0],
                        LinkedHashMap::new,
                        Collectors.mapping(parts -> parts[1], Collectors.toList()))));
    List<String> forAll = wishes.stream().filter(wish -> !wish.contains("=")).toList();
    List<String> hosts =
        ansible.hosts().stream().filter(host -> !groups.of(host).isEmpty()).toList();
    if (hosts.isEmpty() && forAll.isEmpty()) {
      throw new InvalidInputException(
          file.toString(),
          "no group has the usual name of a role",
          howToAssign() + " Or name the roles of all hosts: --roles kafka,kafka-controller");
    }
    Collection<Machine> merged = merge(hosts.isEmpty() ? ansible.hosts() : hosts);
    Set<String> taken = new HashSet<>(ansible.hosts());
    merged.forEach(each -> taken.add(each.login()));
    merged.forEach(each -> machines.put(freeName(each, taken), each));
    List<Machine> candidates =
        forAll.contains("kafka") || with("kafka").isEmpty()
            ? List.copyOf(machines.values())
            : with("kafka");
    List<Machine> voters = candidates.subList(0, StarterInventory.voters(candidates.size()));
    int index = 0;
    for (Machine each : machines.values()) {
      boolean isVoter = voters.contains(each);
      forAll.stream()
          .filter(role -> isVoter || !StarterInventory.QUORUMS.contains(role))
          .forEach(each.roles()::add);
      if (index++ == 0
          && forAll.contains(StarterKubernetes.COMPONENT)
          && with(GroupRoles.CONTROL_PLANE).isEmpty()) {
        each.roles().add(GroupRoles.CONTROL_PLANE);
      }
    }
    this.starter = new StarterInventory(components, roles());
    if (roles().contains("kafka") && Collections.disjoint(roles(), StarterInventory.QUORUMS)) {
      String add = "--roles kafka-controller for controllers on the first brokers.";
      boolean mayHaveGroup =
          groups.suggestions().stream()
              .anyMatch(each -> StarterInventory.QUORUMS.contains(each.split("=", 2)[1]));
      throw new InvalidInputException(
          file.toString(),
          "it has brokers, but no group of controllers or of ZooKeeper",
          (mayHaveGroup ? howToAssign() + " Or add " + add : "Add " + add + " " + howToAssign())
              + " If this cluster runs, use 'groundwork adopt' instead.");
    } else if (roles().containsAll(StarterInventory.QUORUMS)) {
      throw new InvalidInputException(
          file.toString(),
          "it has both controllers and ZooKeeper, but a new cluster needs one of them",
          "Leave a group out with --roles GROUP=none: ZooKeeper's for Kafka 4, the controllers' for Kafka 3.");
    }
  }

  private Collection<Machine> merge(Collection<String> hosts) {
    Map<String, Machine> byEndpoint = new LinkedHashMap<>();
    for (String host : hosts) {
      Map<String, Optional<String>> variables = ansible.variables(host);
      String login = connection(variables, "host").orElse(host);
      Machine machine =
          byEndpoint.computeIfAbsent(
              login + " " + connection(variables, "port").orElse("22"),
              key -> new Machine(new ArrayList<>(), login, new TreeSet<>(), new TreeMap<>()));
      machine.names().add(host);
      machine.roles().addAll(groups.of(host));
      variables.forEach(machine.variables()::putIfAbsent);
    }
    return byEndpoint.values();
  }

  /**
   * @param taken the file's names and addresses, which stand for no other machine
   */
  private String freeName(Machine machine, Set<String> taken) {
    String name = machine.names().get(0).replace('_', '-');
    for (int i = machines.size() + 1;
        !AddressSyntax.isHostName(name)
            || name.equals("localhost")
            || machines.containsKey(name)
            || (taken.contains(name)
                && !machine.names().contains(name)
                && !machine.login().equals(name));
        i++) {
      name = "node" + i;
    }
    return name;
  }

  private Optional<String> connection(Map<String, Optional<String>> variables, String name) {
    return use(variables, List.of("ansible_ssh_" + name, "ansible_" + name));
  }

  /** Returns the value of the first of these variables that has one, and notes it as used. */
  private Optional<String> use(Map<String, Optional<String>> variables, List<String> names) {
    for (String name : names) {
      Optional<String> value = variables.getOrDefault(name, Optional.empty());
      if (value.isPresent()) {
        usedVariables.add(name);
        return value;
      }
    }
    return Optional.empty();
  }

  /** Returns the roles of all machines. */
  public List<String> roles() {
    return machines.values().stream().flatMap(each -> roles(each).stream()).distinct().toList();
  }

  private static List<String> roles(Machine machine) {
    return machine.roles().stream()
        .map(role -> role.equals(GroupRoles.CONTROL_PLANE) ? StarterKubernetes.COMPONENT : role)
        .distinct()
        .toList();
  }

  private List<Machine> with(String role) {
    return machines.values().stream().filter(each -> each.roles().contains(role)).toList();
  }

  /** Returns what each machine runs, in the order of {@link #named}. */
  public List<AssignedRoles> assigned() {
    Map<String, Iterator<Integer>> numbers = new HashMap<>();
    List<AssignedRoles> all = new ArrayList<>();
    for (Machine each : machines.values()) {
      Map<String, String> ids = new LinkedHashMap<>();
      for (String role : each.roles()) {
        ids.putAll(
            starter.ids(
                List.of(role), numbers.computeIfAbsent(role, key -> ids(key).iterator()).next()));
      }
      all.add(new AssignedRoles(roles(each), ids, each.roles().contains(GroupRoles.CONTROL_PLANE)));
    }
    return all;
  }

  /** Returns the file's ids if each member has a valid one, and otherwise counts the members. */
  private List<Integer> ids(String role) {
    List<Machine> members = with(role);
    List<String> names = ID_VARIABLES.getOrDefault(role, List.of());
    List<Integer> given =
        members.stream()
            .flatMap(each -> use(each.variables(), names).stream())
            .filter(id -> id.matches("\\d{1,9}"))
            .map(Integer::valueOf)
            .filter(id -> !role.equals("zookeeper") || (id >= 1 && id <= 255))
            .distinct()
            .toList();
    if (given.size() == members.size()) {
      return given;
    }
    names.forEach(usedVariables::remove);
    return IntStream.rangeClosed(1, members.size()).boxed().toList();
  }

  /**
   * Returns the machines with their logins.
   *
   * @param key replaces the file's keys
   */
  public NamedHosts named(@Nullable Path key, @Nullable Path knownHosts) {
    List<HostArgument> arguments = new ArrayList<>();
    Map<String, List<String>> own = new LinkedHashMap<>();
    machines.forEach((name, machine) -> {
      if (!machine.login().matches("[\\w.:-]+") || machine.login().matches("[\\d.]+-[\\d.-]*")) {
        throw new InvalidInputException(
            file.toString(),
            "the address of " + name + " is neither an IP address nor a host name",
            "Correct its ansible_host.");
      }
      arguments.add(new HostArgument(name, List.of(), machine.login()));
      own.put(name, login(machine, key == null));
    });
    NamedHosts usual = NamedHosts.of(new HostArguments(null, arguments), key, knownHosts);
    List<String> shared = new ArrayList<>(own.values().iterator().next());
    own.values().forEach(shared::retainAll);
    own.values().forEach(lines -> lines.removeAll(shared));
    List<String> ssh = new ArrayList<>(usual.ssh());
    shared.forEach(
        line -> ssh.removeIf(each -> each.matches("(# )?" + line.split(" ", 2)[0] + ".*")));
    ssh.addAll(0, shared);
    return new NamedHosts(ssh, usual.hosts().stream().map(this::withClusterAddress).toList(), own);
  }

  /** The address inside the cluster is ip for Kubespray, and often private_ip in clouds. */
  private NamedHost withClusterAddress(NamedHost host) {
    var addresses = new HashMap<>(Objects.requireNonNull(machines.get(host.name())).variables());
    addresses.replaceAll((name, value) -> value.filter(text -> AddressSyntax.bytes(text) != null));
    return use(addresses, List.of("ip", "private_ip"))
        .map(address -> new NamedHost(host.name(), address, host.login()))
        .orElse(host);
  }

  private List<String> login(Machine machine, boolean withKey) {
    List<String> lines = new ArrayList<>();
    connection(machine.variables(), "user").ifPresent(user -> lines.add("user: " + literal(user)));
    connection(machine.variables(), "port")
        .ifPresent(port -> lines.add("port: " + (port.matches("\\d+") ? port : literal(port))));
    // Ansible starts a relative path at the working directory.
    connection(machine.variables(), "private_key_file")
        .filter(path -> withKey)
        .map(path -> path.matches("[~/].*") ? path : Path.of("").toAbsolutePath() + "/" + path)
        .ifPresent(path -> lines.add("key: " + literal(path)));
    return lines;
  }

  private static String literal(String text) {
    return YamlText.quotedIfNeeded(text.replace("${", "$${"));
  }

  /** Returns the text of the inventory, without a look at the machines. */
  public String text(SudoPassword sudo, Path archives) throws IOException {
    NamedHosts named = named(null, null);
    Iterator<AssignedRoles> assigned = assigned().iterator();
    StringBuilder hosts = new StringBuilder("# Never change the ids later.\nhosts:\n");
    List<String> addresses = new ArrayList<>();
    for (NamedHost host : named.hosts()) {
      AssignedRoles own = assigned.next();
      String address = Objects.requireNonNullElse(host.address(), StarterLogin.UNKNOWN_ADDRESS);
      addresses.add(address);
      List<String> lines = new ArrayList<>(List.of("address: " + literal(address)));
      named.sshLine(host, address).ifPresent(lines::add);
      List<String> inFile =
          Objects.requireNonNull(machines.get(host.name())).names().stream()
              .flatMap(name -> ansible.groupsOf(name).stream())
              .distinct()
              .toList();
      lines.add(
          "roles: ["
              + String.join(", ", own.roles())
              + "]"
              + (inFile.isEmpty() ? "" : "   # groups: " + list(inFile)));
      own.ids().forEach((role, id) -> lines.add(role + ": {" + id + "}"));
      if (own.isControlPlane()) {
        lines.add(StarterKubernetes.controlPlane(assigned().stream().anyMatch(starter::isWorker)));
      }
      hosts.append(StarterInventory.block(literal(host.name()), lines));
    }
    return starter.text(
        named.ssh(),
        sudo,
        archives,
        Map.of(StarterKubernetes.COMPONENT, StarterKubernetes.endpoint(assigned(), addresses)),
        hosts.toString());
  }

  /** Returns what the written inventory lacks, and what to do about it. It has no values. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    Set<String> hosts = new LinkedHashSet<>(ansible.hosts());
    Set<String> variables = new TreeSet<>();
    machines.forEach((name, machine) -> {
      machine.names().forEach(hosts::remove);
      machine
          .variables()
          .forEach((variable, value) -> {
            if (value.isEmpty() || !usedVariables.contains(variable)) {
              variables.add(variable);
            }
          });
      if (machine.names().size() > 1) {
        notes.add(list(machine.names()) + " are one machine: " + name + ".");
      }
    });
    leftOut("hosts without a role", hosts, notes);
    leftOut("variables", variables, notes);
    leftOut("files", ansible.unreadFiles(), notes);
    for (String role : List.of("kafka", "kafka-controller", "zookeeper")) {
      List<String> ids = variables.stream().filter(name -> mayBeId(name, role)).toList();
      if (!ids.isEmpty()) {
        notes.add(
            "The ids of %s are numbered anew. If the hosts have theirs in %s, copy them to %1$s.id."
                .formatted(role, list(ids)));
      }
    }
    if (!groups.withoutRole().isEmpty()) {
      notes.add(howToAssign());
    }
    if (variables.stream().anyMatch(name -> name.matches("ansible_.*pass(word)?"))) {
      notes.add("No password is copied. Set ssh.password or sudo.password to \"${env:NAME}\".");
    }
    if (hosts.contains("bastion")
        || variables.stream().anyMatch(name -> name.matches("ansible_ssh_.*args"))) {
      notes.add("If Ansible logs in through a jump host, set ssh.bastion.");
    }
    if (connections(machines.values(), "user").contains(Optional.empty())) {
      notes.add("Not every host has an ansible_user, and ansible.cfg is not read. Check ssh.user.");
    }
    if (connections(kafkaMembers(), "user").size() > 1
        || connections(kafkaMembers(), "port").stream()
            .anyMatch(port -> !port.orElse("22").equals("22"))) {
      notes.add("Before you use adopt, put each host's User and Port into ~/.ssh/config.");
    }
    if (!Collections.disjoint(with(GroupRoles.CONTROL_PLANE), with(StarterKubernetes.COMPONENT))
        && assigned().stream().anyMatch(starter::isWorker)) {
      notes.add("A control plane that is also a worker needs kubeadm.workloads: true to run pods.");
    }
    if (with(GroupRoles.CONTROL_PLANE).size() > 1) {
      notes.add(
          "kubeadm.cluster.endpoint is the first control plane. For high availability, name a free address there and set virtual_address: true, or name your load balancer.");
    }
    return notes;
  }

  /** Checks for a number of their own in members whose ids the file does not give otherwise. */
  private boolean mayBeId(String variable, String role) {
    List<String> values =
        with(role).stream()
            .flatMap(each -> each.variables().getOrDefault(variable, Optional.empty()).stream())
            .toList();
    String name = variable.toLowerCase(Locale.ROOT);
    return Collections.disjoint(ID_VARIABLES.getOrDefault(role, List.of()), usedVariables)
        && name.matches(".*(id|index|number)")
        && !name.matches(
            role.equals("zookeeper") ? ".*(kafka|broker|controller).*" : ".*(zoo|zk|myid).*")
        && !values.isEmpty()
        && values.stream().allMatch(value -> value.matches("\\d+"))
        && Set.copyOf(values).size() == values.size();
  }

  private static void leftOut(String what, Collection<String> names, List<String> notes) {
    if (!names.isEmpty()) {
      notes.add("Left out, " + what + ": " + list(names) + ".");
    }
  }

  /** Says how to correct the roles. */
  public String howToAssign() {
    List<String> others = groups.withoutRole();
    List<String> suggested = groups.suggestions();
    return (others.isEmpty() ? "" : "Groups without a role: " + list(others) + ". ")
        + (suggested.isEmpty()
            ? ""
            : "If the names fit, add --roles " + list(suggested).replace(", ", ",") + ". ")
        + ASSIGN;
  }

  private static String list(Collection<String> names) {
    return String.join(", ", names).replaceAll("[^ -~]|<", "?");
  }

  /** Returns the private key of the first machine, as a path that needs no shell. */
  public Optional<String> firstKey() {
    return connection(machines.values().iterator().next().variables(), "private_key_file")
        .map(path ->
            path.startsWith("~/") ? System.getProperty("user.home") + path.substring(1) : path);
  }

  /** Returns the arguments of adopt for the members of Kafka's cluster; none if there is none. */
  public List<String> adoptArguments() {
    // adopt refuses different users in its arguments.
    Set<Optional<String>> users = connections(kafkaMembers(), "user");
    String prefix =
        users.size() == 1 ? users.iterator().next().map(user -> user + "@").orElse("") : "";
    return kafkaMembers().stream().map(each -> prefix + each.login()).toList();
  }

  private Set<Optional<String>> connections(Collection<Machine> some, String name) {
    return some.stream()
        .map(each -> connection(each.variables(), name))
        .collect(Collectors.toSet());
  }

  private List<Machine> kafkaMembers() {
    return machines.values().stream()
        .filter(each ->
            each.roles().contains("kafka")
                || !Collections.disjoint(each.roles(), StarterInventory.QUORUMS))
        .toList();
  }
}
