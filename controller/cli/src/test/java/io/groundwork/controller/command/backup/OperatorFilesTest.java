package io.groundwork.controller.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.SecretPrograms;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorFilesTest {
  private static final String INVENTORY =
      """
      cluster: prod
      ssh: {key: id, known_hosts: ROOT/home/known_hosts}
      sudo: {password: "${env:PATH}"}
      secrets: {shop: [./vault, --file=sealed.txt]}
      components:
        jdk: {archive: jdk.tar.gz}
        kafka: {version: 4.4.0, archive: "https://example.test/kafka.tgz", plugins: [{file: lib/reporter.jar}]}
        security:
          encryption: required
          users:
            ops: {password: "${file:../shared/ops}"}
            shop: {password: "${secret:shop}"}
        playbook: {files: [plays/motd.yaml]}
      hosts:
        node1: {address: 10.0.0.1, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
      """;

  @TempDir private Path root;
  private OperatorFiles files;

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @BeforeEach
  void createFolder() throws IOException {
    write("prod/hosts.yaml", INVENTORY.replace("ROOT", root.toString()));
    write(
        "prod/plays/motd.yaml",
        "plays: [{play: Greet, hosts: all, resources: [{file: {path: /etc/motd, template: motd.txt}}]}]");
    write("prod/vault", "#!/bin/sh\necho a-long-password").toFile().setExecutable(true);
    for (String name :
        List.of(
            "shared/ops",
            "home/known_hosts",
            "prod/id",
            "prod/sealed.txt",
            "prod/plays/motd.txt",
            "prod/lib/reporter.jar",
            "prod/lib/reporter.jar.sha256",
            "prod/jdk.tar.gz.sha512",
            "prod/prod-authority/authority.key",
            "prod/diary.txt")) {
      write(name, "the text of " + name);
    }
    try (RandomAccessFile jdk =
        new RandomAccessFile(root.resolve("prod/jdk.tar.gz").toFile(), "rw")) {
      jdk.setLength(50 << 20);
    }
  }

  private List<String> collect(String given) {
    ComponentRegistry registry = new ComponentRegistry();
    Path path = root.resolve(given);
    Inventory inventory =
        InventoryLoader.load(
                path, registry.schemas(), SecretSource.ofThisMachine(), SecretPrograms.allowed())
            .inventory();
    files =
        new OperatorFiles(inventory, registry.components().values(), root.resolve("prod.tar.gpg"));
    return files.collect(path).files().stream().map(Backup.LocalFile::name).toList();
  }

  @Test
  void theFilesThatTheInventoryNamesAreTakenAndTheRestIsNamed() {
    assertThat(collect("prod/hosts.yaml"))
        .containsExactlyInAnyOrder(
            "hosts.yaml",
            "id",
            "vault",
            "sealed.txt",
            "plays/motd.yaml",
            "plays/motd.txt",
            "lib/reporter.jar",
            "lib/reporter.jar.sha256",
            "jdk.tar.gz.sha512",
            "prod-authority/authority.key",
            "outside" + root + "/shared/ops");
    assertThat(files.notHeld())
        .containsExactly(
            "large files: " + root + "/prod/jdk.tar.gz",
            "your own files outside the inventory's folder: " + root + "/home/known_hosts",
            "the values of the environment variables: PATH");
  }

  @Test
  void allFilesOfAnInventoryInAFolderAreTaken() throws IOException {
    write("prod/more.yaml", "hosts: {node2: {address: 10.0.0.2}}");

    assertThat(collect("prod")).contains("hosts.yaml", "more.yaml");
  }

  @Test
  void aMirrorBringsTheInventoryAndTheAuthorityOfItsSourceAndItsClientsStores() throws IOException {
    write("prod/client.properties", "ssl.truststore.type=PEM\nssl.truststore.location=trust.pem");
    write("prod/trust.pem", "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----");
    write(
        "prod/standby.yaml",
        """
        cluster: standby
        components:
          jdk: {archive: jdk.tar.gz}
          kafka: {version: 4.4.0, archive: "https://example.test/kafka.tgz"}
          security: {encryption: none}
          kafka-connect:
            mirrors:
              prod: {from: {inventory: hosts.yaml, user: ops}, topics: [a]}
              old: {from: {brokers: "10.0.0.9:9093", client: client.properties}, topics: [b]}
        hosts:
          node9: {address: 10.0.1.1, roles: [kafka, kafka-controller, kafka-connect], kafka: {id: 0}, kafka-controller: {id: 3000}}
        """);

    assertThat(collect("prod/standby.yaml"))
        .contains(
            "standby.yaml",
            "hosts.yaml",
            "prod-authority/authority.key",
            "client.properties",
            "trust.pem",
            "outside" + root + "/shared/ops");
  }

  @Test
  void withoutTheAuthorityThereIsNoBackup() throws IOException {
    Files.move(root.resolve("prod/prod-authority"), root.resolve("away"));

    assertThatThrownBy(() -> collect("prod/hosts.yaml"))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("prod-authority does not exist");
  }
}
