package io.groundwork.inventory.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.SecretPrograms;
import io.groundwork.inventory.read.InventoryFixture.SampleKafka;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredSecretsTest {
  private static final String SUDO = "sudo: {password: '${secret:db}'}\n";

  @TempDir private Path folder;
  private SecretPrograms programs = SecretPrograms.allowed();

  private LoadResult load(String yaml, String... needed) throws IOException {
    String hosts = yaml.contains("hosts:") ? "" : "\nhosts: {a: {address: 10.0.0.1}}";
    Path file = Files.writeString(folder.resolve("hosts.yaml"), "cluster: c\n" + yaml + hosts);
    return InventoryLoader.load(
        file, InventoryFixture.COMPONENTS, InventoryFixture.SECRETS, programs, needed);
  }

  private static String kafka(String settings) {
    return "components: {jdk: {archive: j}, kafka: {version: 3.9.2, archive: k, %s}}\n"
            .formatted(settings)
        + "hosts: {a: {address: 10.0.0.1, roles: [kafka]}}\n";
  }

  private static Host host(LoadResult result) {
    return Objects.requireNonNull(result.inventory().hosts().get("a"));
  }

  private static String sudo(LoadResult result) {
    return Objects.requireNonNull(host(result).sudo().password()).reveal();
  }

  private void script(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("store"), "#!/bin/sh\n" + text + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private List<String> calls() throws IOException {
    Path file = folder.resolve("calls");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  @Test
  void argumentsReachTheProgramWithoutAShell() throws IOException {
    LoadResult result = load(SUDO + "secrets: {db: [printf, '%s\\r\\n', 'a b; $HOME *']}");
    assertThat(sudo(result)).isEqualTo("a b; $HOME *");
    assertThat(result.inventory().secrets()).extracting(Secret::reveal).contains("a b; $HOME *");
  }

  @Test
  void aProgramRunsOnceAndOnlyIfItsSecretIsUsed() throws IOException {
    script("echo $1 >> calls; cat; echo value-of-$1");
    String yaml =
        SUDO
            + "secrets: {db: [./store, db], unused: [./store, unused]}\n"
            + kafka("rack: 'r-${secret:db}'");
    assertThat(host(load(yaml)).settings("kafka", SampleKafka.class).rack())
        .isEqualTo("r-value-of-db");
    assertThat(sudo(load(yaml))).isEqualTo("value-of-db");
    assertThat(calls()).containsExactly("db");
  }

  @Test
  void onlyTheSecretsOfTheNeededBlockAreRead() throws IOException {
    script("echo $1 >> calls; echo value-of-$1");
    LoadResult result =
        load(
            "secrets: {db: [./store, db], rack: [./store, rack]}\n"
                + kafka("rack: '${secret:rack}'")
                + SUDO,
            "sudo");
    assertThat(sudo(result)).isEqualTo("value-of-db");
    assertThat(calls()).containsExactly("db");
  }

  @Test
  void withoutProgramsTheRestIsStillChecked() throws IOException {
    script("echo $1 >> calls; echo 9092");
    programs = SecretPrograms.NONE;
    String secrets = SUDO + "secrets: {db: [./store, db]}\n";
    String settings = "port: '${secret:db}', heap: '${secret:db}', rack: '${secret:db}'";
    assertThat(load(secrets + kafka(settings)).problems()).isEmpty();
    assertThat(InventoryFixture.problems(load(secrets + kafka(settings + ", hep: 1g"))))
        .singleElement()
        .asString()
        .contains("hep");
    assertThat(calls()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          echo 'permission denied' >&2; exit 2 | has ended with exit code 2: permission denied
          echo top-secret; echo 'bad: top-secret' >&2; exit 1 | has ended with exit code 1: bad: ********
          echo; echo 'no such field' >&2       | has printed nothing: no such field
          yes                                  | has printed more than 64 KiB
          printf 'a\\377bcd'                   | has output that cannot be read: line 1 is not valid UTF-8
          """)
  void aFailureNamesTheSecretAndTheError(String script, String why) throws IOException {
    script(script);
    LoadResult result = load(SUDO + "secrets: {db: [./store]}");
    assertThat(result.hasErrors()).isTrue();
    assertThat(InventoryFixture.problems(result))
        .singleElement()
        .asString()
        .startsWith("3:11 the secret db cannot be read: ./store " + why)
        .doesNotContain("top-secret");
  }

  @Test
  void aProgramThatHangsIsEndedWithItsChildren() throws Exception {
    script("echo $1 >> calls; sleep 600 & echo $! > child; echo waiting >&2; wait");
    programs = new SecretPrograms(Duration.ofSeconds(1));
    LoadResult result =
        load(
            SUDO
                + "secrets: {db: [./store, db], b: [./store, b]}\n"
                + kafka("rack: '${secret:b}'"));
    assertThat(InventoryFixture.problems(result))
        .singleElement()
        .asString()
        .contains("the secret db cannot be read: ./store has not ended within 1 s: waiting");
    assertThat(calls()).containsExactly("db");
    for (ProcessHandle child : child()) {
      assertThat(child.onExit()).succeedsWithin(20, TimeUnit.SECONDS);
    }
  }

  @Test
  void anAgentThatKeepsTheOutputOpenIsNotAwaited() throws IOException {
    script("sleep 600 & echo $! > child; echo the-value");
    try {
      assertThat(sudo(load(SUDO + "secrets: {db: [./store]}"))).isEqualTo("the-value");
      assertThat(child()).hasSize(1);
    } finally {
      child().forEach(ProcessHandle::destroy);
    }
  }

  private List<ProcessHandle> child() throws IOException {
    long pid = Long.parseLong(Files.readString(folder.resolve("child")).strip());
    return ProcessHandle.of(pid).stream().toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {db: [./missing]}              | ./missing cannot be started: No such file or directory
          {db: pass show db}             | db: expected a list of a program and its arguments
          {db: []}                       | db: expected a list of a program and its arguments
          {db: ['']}                     | db: the program has no name
          {db: [pass, [a]]}              | db: each argument is one text
          {bd: [pass]}                   | the secret db is not defined
          {db: [echo, abcd], 'a b': [x]} | 'a b' is not a valid name of a secret
          {db: [echo, '${secret:db}']}   | ${secret:db} cannot be an argument of another secret's program
          {db: [echo, '${env:WORDS}']}   | db: other users of your machine can see this argument
          """)
  void badDefinitionsAreNamedOnce(String block, String problem) throws IOException {
    assertThat(InventoryFixture.problems(load(SUDO + "secrets: " + block)))
        .singleElement()
        .asString()
        .contains(problem);
  }

  @ParameterizedTest
  @CsvSource({"secrets", "secret"})
  void aKeyThatHoldsAnchorsKeepsWorking(String key) throws IOException {
    assertThat(sudo(load(key + ": {sudo: &pw '${env:SUDO_PASSWORD}'}\nsudo: {password: *pw}")))
        .isEqualTo("hunter2-sudo");
  }
}
