package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InitFromAnsibleTest {
  private static final String INI =
      """
      ; Zürich
      [kafka_broker]   # three
      k[08:10].lan

      [zookeeper-servers]
      zk_a ansible_host=10.0.0.1 myid=7 ansible_password='hunter2 #'
      10.0.0.2:2222 myid=8
      zk_c\tansible_host="10.0.0.3" myid=9 ansible_user=zoo  # old
      [schema_registry]
      registry
      [kafka:children]
      kafka_broker
      zookeeper-servers
      schema_registry
      [all:vars]
      ansible_user = "ops"
      """;
  private static final String YAML =
      """
      all:
        vars: &login {ansible_user: ops}
        children:
          kafka:
            children:
              kafka_broker: {hosts: {"k[08:10].lan": }}
              zookeeper-servers:
              schema_registry: {hosts: registry}
      zookeeper-servers:
        hosts:
          zk_a:
            <<: *login
            ansible_host: 10.0.0.1
            myid: 7
            ansible_password: !vault hunter2
          10.0.0.2:2222: {myid: 8}
          zk_c: {ansible_host: 10.0.0.3, myid: 9, ansible_user: first, ansible_user: zoo}
      """;

  @TempDir private Path folder;
  private String said = "";

  private int run(List<String> arguments) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    System.setErr(System.out);
    try {
      return CommandLineFactory.run(
          System.nanoTime(),
          Stream.concat(arguments.stream(), Stream.of("-i", target().toString()))
              .toArray(String[]::new));
    } finally {
      System.setOut(out);
      System.setErr(err);
      said = bytes.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
    }
  }

  private Path target() {
    return folder.resolve("hosts.yaml");
  }

  private int init(String text, String... options) throws IOException {
    return init(Files.writeString(folder.resolve("ansible"), text.replace('|', '\n')), options);
  }

  private int init(Path file, String... options) {
    return run(
        Stream.concat(Stream.of("init", "--force", "--from", file.toString()), Stream.of(options))
            .toList());
  }

  private List<String> hosts(Function<Host, String> shown) {
    return InventoryLoader.load(
            target(), new ComponentRegistry().schemas(), SecretSource.ofThisMachine())
        .inventory()
        .hosts()
        .values()
        .stream()
        .map(host -> host.name() + " " + shown.apply(host))
        .toList();
  }

  private List<String> roles() {
    return hosts(host -> String.join("+", host.roles()));
  }

  @Test
  void anotherEncodingIsRefusedWithItsLine() throws IOException {
    Path file = Files.writeString(folder.resolve("ansible"), INI, StandardCharsets.ISO_8859_1);

    assertThat(init(file)).isNotZero();
    assertThat(said).contains("ansible", "line 1 is not valid UTF-8", "Save the file as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  void bothFormatsGiveTheSameClusterAlsoAsWindowsSavesThem(String encoding) throws IOException {
    for (String text : List.of(INI, YAML)) {
      Path file =
          Files.writeString(
              folder.resolve("ansible"), text.replace("\n", "\r\n"), Charset.forName(encoding));

      assertThat(init(file)).as(said).isZero();

      assertThat(
              hosts(host ->
                  "%s@%s:%d %s"
                      .formatted(
                          host.ssh().user(),
                          host.address(),
                          host.ssh().portOrDefault(),
                          host.roles())))
          .containsExactlyInAnyOrder(
              "k08.lan ops@k08.lan:22 [kafka]",
              "k09.lan ops@k09.lan:22 [kafka]",
              "k10.lan ops@k10.lan:22 [kafka]",
              "zk-a ops@10.0.0.1:22 [zookeeper]",
              "node5 ops@10.0.0.2:2222 [zookeeper]",
              "zk-c zoo@10.0.0.3:22 [zookeeper]");
      assertThat(Files.readString(target()))
          .contains("zookeeper: {id: 9}")
          .doesNotContain("hunter2");
      assertThat(said)
          .contains(
              "hosts without a role: registry.",
              "variables: ansible_password.",
              "groundwork adopt ")
          .doesNotContain("hunter2");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "[kafka]|a|[zk]|b|[kafka_cluster:children]|kafka|zk; a kafka, b zookeeper",
        "[kafka:children]|brokers|controllers|[brokers]|a|[controllers]|b; a kafka, b kafka-controller",
        "[kafka:children]|dc1|[dc1]|k-[a:e:4]|[zk]|k-a|[controllers]|c; k-a kafka+zookeeper, k-e kafka",
        "[kafka]|k1 ansible_host=10.0.0.1|[zk]|z1 ansible_host=10.0.0.1; k1 kafka+zookeeper",
        "[k8s_cluster:children]|masters|workers|[masters]|10.0.0.1|[workers]|10.0.0.2; node1 kubeadm, node2 kubeadm",
        "[kafka_controller]|a|[kafka_broker]|a|[kafka_connect]|b|[all:vars]|ansible_ssh_private_key_file=/absent.pem; a kafka+kafka-controller, b kafka-connect",
        "[kafka]|localhost ansible_connection=local|[zk]|localhost; node1 kafka+zookeeper",
        "[nfs_server]|a|[nfs_clients]|b; a nfs"
      })
  void onlyGroupsWithUsualNamesGiveRoles(String text, String expected) throws IOException {
    assertThat(init(text)).as(said).isZero();

    assertThat(String.join(", ", roles())).isEqualTo(expected);
  }

  @Test
  void severalControlPlanesGetAnEndpointAndTheirInnerAddresses() throws IOException {
    assertThat(init("[kube_control_plane]|a ansible_host=192.0.2.1 ip=10.0.0.1|10.0.0.[2:3]"))
        .as(said)
        .isZero();

    assertThat(Files.readString(target()))
        .contains("endpoint: \"10.0.0.1:6443\"", "ssh: {address: \"192.0.2.1\"}");
    assertThat(target()).content().contains("# virtual_address: true", "workloads: true");
    assertThat(said).contains("load balancer", "virtual_address").doesNotContain("adopt");
  }

  @Test
  void theAdviceLeadsFromUnknownGroupsToACluster() throws IOException {
    String text = "[mq]|m[1:4]|[web]|w1";
    assertThat(init(text)).isEqualTo(5);
    assertThat(said).contains("without a role: mq, web.", "--roles GROUP=ROLE");
    assertThat(init(text, "--roles", "mq=kafka")).isEqualTo(5);
    assertThat(said).contains("Add --roles kafka-controller");
    assertThat(target()).doesNotExist();

    assertThat(init(text, "--roles", "mq=kafka", "--roles", "kafka-controller")).as(said).isZero();
    assertThat(roles()).hasSize(4).endsWith("m3 kafka+kafka-controller", "m4 kafka");
  }

  @Test
  void theAdviceLeadsFromTwoKindsOfQuorumToOne() throws IOException {
    String text = "[kafka_broker]|a|[kafka_controller]|b|[zookeeper]|c";
    assertThat(init(text)).isEqualTo(5);
    assertThat(said).contains("both controllers and ZooKeeper", "GROUP=none");

    assertThat(init(text, "--roles", "zookeeper=none")).as(said).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1001})
  void idsThatANewEnsembleCannotHaveAreLeftOut(int id) throws IOException {
    assertThat(init("[zk]|a myid=" + id + "|b myid=7|c myid=8")).as(said).isZero();

    assertThat(target()).content().contains("{id: 1}", "{id: 3}");
    assertThat(said).contains("variables: myid.");
  }

  @Test
  void aPrivateAddressIsTakenIfItIsAnAddress() throws IOException {
    assertThat(init("[zk]|a ansible_host=192.0.2.1 private_ip=10.0.0.1 ip=dhcp")).as(said).isZero();

    assertThat(hosts(Host::address)).containsExactly("a 10.0.0.1");
    assertThat(said).contains("variables: ip.");
  }

  @Test
  void kubespraysJumpHostAndWorkingControlPlaneAreAnswered() throws IOException {
    String text = "[kube_control_plane]|10.0.0.1|[kube_node]|10.0.0.2";
    assertThat(init(text)).as(said).isZero();
    assertThat(said).doesNotContain("ssh.bastion", "kubeadm.workloads");

    assertThat(init(text + "|10.0.0.1|[bastion]|bastion")).as(said).isZero();
    assertThat(said).contains("ssh.bastion", "kubeadm.workloads");
  }

  @Test
  void addedControllersRunOnBrokers() throws IOException {
    assertThat(init("[nfs_server]|n|[kafka]|k[1:3]", "--roles", "kafka-controller"))
        .as(said)
        .isZero();

    assertThat(roles()).contains("n nfs", "k3 kafka+kafka-controller");
  }

  @ParameterizedTest
  @CsvSource({
    "ansible_user=ops, adopt ops@a ops@b, ~/.ssh/config",
    "ansible_user=zoo, adopt a b, Check ssh.user",
    "ansible_user=ops ansible_port=2222, Port into ~/.ssh/config, Check ssh.user",
    "'', Check ssh.user, ops@a"
  })
  void theAdviceFitsTheLogins(String variables, String present, String absent) throws IOException {
    assertThat(init("[kafka]|a ansible_user=ops|[zk]|b " + variables)).as(said).isZero();

    assertThat(said).contains(present).doesNotContain(absent);
  }

  @Test
  void variablesFollowAnsiblesPrecedenceAndNoTemplateIsEvaluated() throws IOException {
    Path all = Files.createDirectories(folder.resolve("group_vars/all"));
    Files.writeString(
        all.resolve("main.yml"),
        "ansible_port: 2200\nansible_ssh_private_key_file: \"{{ lookup('pipe', 'id') }}\"");
    Files.writeString(all.resolve("vault.yml"), "$ANSIBLE_VAULT;1.1;AES256\n00");
    Files.writeString(
        Files.createDirectory(folder.resolve("host_vars")).resolve("c.yml"),
        "ansible_user: ${env:HOME}");

    assertThat(
            init(
                "[zk]|a|c ansible_user=own|[zk:children]|inner|[inner]|b|[inner:vars]|ansible_user=child|[zk:vars]|ansible_user=parent|ansible_port=1"))
        .as(said)
        .isZero();

    assertThat(hosts(host -> host.ssh().user() + ":" + host.ssh().port()))
        .containsExactlyInAnyOrder("a parent:2200", "b child:2200", "c ${env:HOME}:2200");
    assertThat(said).contains("variables: ansible_ssh_private_key_file.", "vault.yml");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "[zk]|a ansible_password='hunter2; ansible:2",
        "[zk]|a ansible_password= hunter2; NAME=VALUE",
        "[zk servers]|a; without spaces",
        "[zk]|a[3:1]; lower end",
        "[zk]|a[1:999][1:999]; more than 20000 hosts",
        "[a:children]|b|[b:children]|a; loop of groups",
        "zk:|  vars: {ansible_password: *hunter2}; not valid YAML",
        "zk:|  hosts: [a]; not a list",
        "plugin: amazon.aws.aws_ec2; dynamic inventory",
        "`#!/bin/sh|echo {}`; dynamic inventory",
        "[zk]; lists no host",
        "[zk]|a ansible_host=127.0.0.1|b|c; is loopback"
      })
  void aFileThatGivesNoValidInventoryIsRefusedWithoutItsValues(String text, String why)
      throws IOException {
    assertThat(init(text)).isEqualTo(5);

    assertThat(said).contains(why).doesNotContain("hunter2");
    assertThat(target()).doesNotExist();
  }

  @Test
  void theSourceIsNeverOverwritten() throws IOException {
    assertThat(init(Files.writeString(target(), YAML))).isEqualTo(5);

    assertThat(target()).hasContent(YAML);
  }

  @Test
  void namedHostsWhoseRolesGiveNoValidInventoryAreRefusedToo() {
    assertThat(run(List.of("init", "10.0.0.1", "--roles", "kafka"))).isEqualTo(5);
    assertThat(said).contains("kafka-controller");

    assertThat(run(List.of("init", "10.0.0.1", "--roles", "kafka,kafka-controller"))).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "[kube_master]|192.0.2.9|[kube_node]|node1 ansible_host=192.0.2.1; node2 192.0.2.9, node1 192.0.2.1",
        "[zk]|z_1 ansible_host=192.0.2.1|z-1 ansible_host=192.0.2.2|z3; node1 192.0.2.1, z-1 192.0.2.2, z3 z3",
        "[zk]|192.0.2.9|a ansible_host=node1|b|[web]|node2; node3 192.0.2.9, a node1, b b"
      })
  void anInventedNameIsNoneThatTheFileUses(String text, String expected) throws IOException {
    assertThat(init(text)).as(said).isZero();

    assertThat(String.join(", ", hosts(Host::address))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "[kafka]|k1|[zookeeper-ensemble]|z1; zookeeper-ensemble=zookeeper",
        "[kafka]|k1|[prod_kraft]|c1|[web]|w1; prod_kraft=kafka-controller",
        "[kafka_prod]|k1|[zk_prod]|z1; kafka_prod=kafka,zk_prod=zookeeper"
      })
  void theFirstAdviceGivesGroupsTheRolesThatTheirNamesSuggest(String text, String roles)
      throws IOException {
    assertThat(init(text)).isEqualTo(5);
    assertThat(said.substring(said.indexOf("--roles"))).startsWith("--roles " + roles + ".");

    assertThat(init(text, "--roles", roles)).as(said).isZero();
    assertThat(roles()).hasSize(2);
  }

  @Test
  void variablesThatMayBeIdsAreNamed() throws IOException {
    String zookeeper =
        "[zk]|a zookeeperMyId=3 zookeeper_server_id=3 rack_id=r|b zookeeperMyId=5|c|[zk:vars]|uid=900";
    assertThat(init(zookeeper + "|[kafka]|a broker_id=7")).as(said).isZero();

    assertThat(said)
        .containsOnlyOnce("numbered anew")
        .contains(
            "in zookeeperMyId, zookeeper_server_id, copy them to zookeeper.id.",
            "delete this file");
  }

  @Test
  void aFolderIsReadAndWhatIsNoInventoryInItIsNamed() throws IOException {
    Path source = Files.createDirectory(folder.resolve("inventory"));
    Files.writeString(source.resolve("kafka.ini"), "[kafka]\nk1\n");
    Files.writeString(source.resolve("zk.yml"), "zk: {hosts: {z1: }}\n");
    Files.writeString(source.resolve("cloud.yml"), "plugin: amazon.aws.aws_ec2\n");
    Files.writeString(source.resolve("notes"), "[kafka]\nk2\nask for hunter2\n");

    assertThat(init(source)).as(said).isZero();

    assertThat(roles()).containsExactly("k1 kafka", "z1 zookeeper");
    assertThat(said).contains("cloud.yml (it is a dynamic", "notes:3 (").doesNotContain("hunter2");
  }
}
