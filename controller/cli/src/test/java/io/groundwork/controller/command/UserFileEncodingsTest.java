package io.groundwork.controller.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Validates an inventory with each kind of file that it can name, in several encodings. */
class UserFileEncodingsTest {
  private static final String KUBERNETES =
      """
      cluster: k8s
      components: {kubeadm: {version: 1.34.3, %s}}
      hosts: {cp1: {address: 10.77.0.21, roles: [kubeadm], kubeadm: {node: control-plane}}}
      """;
  private static final String KAFKA =
      """
      cluster: shop
      components:
        jdk: {archive: jdk.tar.gz}
        kafka: {version: 4.4.0, archive: "https://dist.example.test/kafka_2.13-4.4.0.tgz"%s}
        %s
      hosts:
        a: {address: 10.77.0.11, roles: [kafka, kafka-controller%s], kafka: {id: 0}, kafka-controller: {id: 3000}}
      """;
  private static final String PLAYS = "plays: [{play: Own, resources: [%s]}]\n";

  @TempDir private Path folder;

  /** The file named {@code given}, with a character beyond ASCII in its second line. */
  record UserFile(String kind, String inventory, String content) {
    String text() {
      return "# Notes\n# Köln\n" + content;
    }

    @Override
    public String toString() {
      return kind;
    }
  }

  private record Result(int exit, String output) {}

  static Stream<UserFile> files() throws IOException {
    String authority =
        Files.readString(Path.of("src/test/resources/format-1/authority/authority.crt"));
    String key = Files.readString(Path.of("../agent/src/test/resources/signing-keys/extended.asc"));
    return Stream.of(
        new UserFile("inventory", "", kafka("")),
        new UserFile("secret", kafka("") + "sudo: {password: '${file:given}'}\n", "word"),
        new UserFile(
            "playbook", kafka("playbook: {files: [given]}"), PLAYS.formatted("{packages: cron}")),
        new UserFile("template", kafka("playbook: {files: [own.yaml]}"), "name={{ host }}\n"),
        new UserFile(
            "signing key",
            kafka("baseline: {repositories: [{name: own, url: 'https://own.test/x', key: given}]}"),
            key),
        new UserFile(
            "CA of an OAuth provider",
            KAFKA.formatted(
                ", listeners: {sso: {port: 9098, login: oauth}}",
                "security: {encryption: required, oauth: {issuer: 'https://own.test', audience: kafka, authority: given}}",
                ""),
            authority),
        new UserFile(
            "client properties",
            KAFKA.formatted(
                "",
                "kafka-connect: {mirrors: {old: {from: {brokers: 'old.test:9092', client: given}, topics: [a]}}}",
                ", kafka-connect"),
            "security.protocol=SSL\n"),
        new UserFile(
            "CA of a registry",
            KUBERNETES.formatted("registries: {r.test: {authority: given}}"),
            authority),
        new UserFile(
            "file of the API server",
            KUBERNETES.formatted("cluster: {api_server: {files: [given]}}"),
            "kind: Policy\n"),
        new UserFile(
            "manifest",
            KUBERNETES.formatted("cluster: {manifests: {own: {file: given}}}"),
            "apiVersion: v1\nkind: Namespace\n"),
        new UserFile(
            "values of a chart",
            KUBERNETES.formatted(
                "cluster: {manifests: {own: {chart: own.tgz, namespace: own, values: given}}}"),
            "replicas: 2\n"));
  }

  private static String kafka(String component) {
    return KAFKA.formatted("", component, "");
  }

  @ParameterizedTest
  @MethodSource("files")
  void utf8AndMarkedUtf16GiveTheSameResult(UserFile file) throws IOException {
    Result plain = validate(file, file.text().getBytes(UTF_8));
    assertThat(plain.exit()).as(plain.output()).isZero();

    for (Charset encoding : List.of(UTF_16LE, UTF_16BE)) {
      assertThat(validate(file, ("\uFEFF" + file.text()).getBytes(encoding))).isEqualTo(plain);
    }
    // The mark of a template reaches the hosts, and so adds a warning.
    assertThat(validate(file, ("\uFEFF" + file.text()).getBytes(UTF_8)).exit()).isZero();
    assertThat(validate(file, file.text().replace("\n", "\r\n").getBytes(UTF_8))).isEqualTo(plain);
  }

  @ParameterizedTest
  @MethodSource("files")
  void otherBytesAreRefusedWithFileLineAndRemedy(UserFile file) throws IOException {
    assertRefused(validate(file, file.text().getBytes(ISO_8859_1)), "line 2 is not valid UTF-8");
    assertRefused(validate(file, file.text().getBytes(UTF_16LE)), "line 1 has a zero byte");
    assertRefused(
        validate(file, ("\uFEFF" + file.text()).getBytes(UTF_32LE)), "line 1 has a zero byte");
  }

  private static void assertRefused(Result result, String why) {
    assertThat(result.output())
        .contains("given", why)
        .containsIgnoringCase("save the file as UTF-8");
    assertThat(result.exit()).isNotZero();
  }

  private Result validate(UserFile file, byte[] bytes) throws IOException {
    Files.writeString(
        folder.resolve("own.yaml"), PLAYS.formatted("{file: {path: /etc/own, template: given}}"));
    Path inventory = Files.write(folder.resolve("given"), bytes);
    if (!file.inventory().isEmpty()) {
      inventory = Files.writeString(folder.resolve("hosts.yaml"), file.inventory());
    }
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    System.setErr(System.out);
    try {
      int exit =
          CommandLineFactory.run(
              System.nanoTime(), new String[] {"validate", "-i", inventory.toString()});
      return new Result(exit, output.toString(UTF_8).replaceAll("\\s+", " "));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }
}
