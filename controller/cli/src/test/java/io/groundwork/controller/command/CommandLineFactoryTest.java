package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.CommandNames;
import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineFactoryTest {
  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  @TempDir private Path directory;

  @BeforeEach
  void captureOutput() {
    System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
  }

  @AfterEach
  void restoreOutput() {
    System.setOut(out);
    System.setErr(err);
  }

  private static int run(String... args) {
    return CommandLineFactory.run(System.nanoTime(), args);
  }

  private String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  private String errors() {
    return errors.toString(StandardCharsets.UTF_8);
  }

  @Test
  void theHelpShowsListsAsUsersTypeThem() {
    assertThat(run("--help")).isZero();
    assertThat(output()).contains("--limit=HOSTS[,HOSTS...]").doesNotContain("(?!");
  }

  @Test
  void anUnknownCommandIsAnErrorWithASuggestion() {
    assertThat(run("instal")).isEqualTo(5);
    assertThat(errors()).contains("did you mean: install");
    assertThat(output()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "backup,--output-file",
    "backup -o a.gpg --only kafka,not supported by backup",
    "restore a.gpg --etcd --group billing,do not go together",
    "restore a.gpg --definitions --limit node1,not supported by restore",
    "restore a.gpg --host-key node1=SHA256:a,goes only with --etcd",
    "backup -o a.gpg --keep 0,must be at least 1",
    "backup -o a.gpg --keep week,--keep",
    "restore a.gpg --group billing --topic orders,goes only with --definitions",
    "restore a.gpg,no such file",
    "restore src/test/resources/backup-1/prod.tar.gpg,GROUNDWORK_BACKUP_PASSPHRASE is not set"
  })
  void badArgumentsOfBackupAndRestoreAreNamed(String arguments, String why) {
    assertThat(run(arguments.split(" ", -1))).isEqualTo(5);
    assertThat(output() + errors()).contains(why);
  }

  @ParameterizedTest
  @CsvSource({
    "exec --,COMMAND",
    "exec rm -v file,must follow --",
    "exec du -h /var,must follow --",
    "exec --limit kafka uname -r,must follow --",
    "exec ls -- -l,must follow --",
    "exec --only kafka -- ls,Select hosts with --limit",
    "exec --timeout 0 -- ls,from 1s to 24h",
    "exec --timeout soon -- ls,from 1s to 24h",
    "exec --timeout 25h -- ls,from 1s to 24h",
    "exec -- ls \ufffd,no text in your locale",
    "exec --timeout 90s -- ls -l,no inventory"
  })
  void badArgumentsOfExecAreNamed(String arguments, String why) {
    assertThat(run(arguments.split(" ", -1))).isEqualTo(5);
    assertThat(output() + errors()).contains(why);
  }

  @ParameterizedTest
  @CsvSource({
    "kafka,TOOL",
    "kafka server-stop,Use one of these: acls",
    "kafka storage format,not one of the client tools",
    "kafka ../bin/topics,not one of the client tools",
    "kafka topics --bootstrap-server=a:1,fills in the address",
    "kafka console-consumer --consumer.config a,--as USER chooses the login",
    "kafka topics --list -i a.yaml,must precede the tool",
    "--only kafka kafka topics,Select brokers with --limit",
    "kafka topics \ufffd,no text in your locale",
    "kafka kafka-topics.sh --help,no inventory"
  })
  void badArgumentsOfKafkaAreNamedOnStderr(String arguments, String why) {
    assertThat(run(arguments.split(" ", -1))).isEqualTo(5);
    assertThat(errors()).contains(why);
    assertThat(output()).isEmpty();
  }

  @Test
  void anUnknownOptionIsAnErrorWithASuggestion() {
    assertThat(run("plan", "--inventroy", "x")).isEqualTo(5);
    assertThat(errors()).contains("did you mean: --inventory");
  }

  @Test
  void invalidArgumentsAreReportedAsJsonIfRequested() {
    assertThat(run("install", "--output", "json", "--forks", "abc")).isEqualTo(5);
    assertThat(output().lines()).allMatch(line -> line.startsWith("{\"event\":"));
    assertThat(output()).contains("abc").contains("groundwork install --help");
    assertThat(output().lines()).last().asString().contains("summary", "\"exit\":5");
    assertThat(run("instal", "--output=JSON")).isEqualTo(5);
    assertThat(output().lines()).last().asString().contains("summary");
    assertThat(errors()).isEmpty();
  }

  @Test
  void aSecretsProgramRunsNeitherForValidateNorWithoutACommand() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("hosts.yaml"),
            """
            cluster: c
            secrets: {sudo: [sh, -c, 'touch ran; echo sealed >&2; exit 2']}
            sudo: {password: "${secret:sudo}"}
            hosts: {a: {address: 127.0.0.1, ssh: {port: 1}}}
            """);
    assertThat(run("validate", "-i", file.toString())).isZero();
    assertThat(run("-i", file.toString())).isZero();
    assertThat(output()).contains("cluster c, 1 host");
    assertThat(directory.resolve("ran")).doesNotExist();

    assertThat(run("facts", "-i", file.toString(), "--output", "json")).isEqualTo(5);
    assertThat(output())
        .contains("the secret sudo cannot be read: sh has ended with exit code 2: sealed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"9098", "https://login.example.com/realms/prod"})
  void validateAcceptsASecretWhoseFormItCannotCheck(String value) throws IOException {
    String example = Files.readString(Path.of("../inventory/examples/company-logins.yaml"));
    assertThat(example).contains(value);
    Path file =
        Files.writeString(
            directory.resolve("hosts.yaml"),
            example.replace(value, "'${secret:a}'") + "secrets: {a: [echo, a]}\n");

    assertThat(run("validate", "-i", file.toString())).as(output()).isZero();
  }

  @Test
  void anInvalidFileNameIsAnError() {
    assertThat(run("validate", "-i", "hosts\0.yaml")).isEqualTo(5);
    assertThat(output()).contains("not a valid file name");
  }

  @Test
  void wordsOfOtherToolsLeadToTheCommand() {
    assertThat(run("upgrade", "-i", "hosts.yaml")).isEqualTo(5);
    assertThat(errors()).contains("there is no command 'upgrade'", "'groundwork install' does it");
    assertThat(run("destroy")).isEqualTo(5);
    assertThat(errors()).contains("'groundwork reset' removes what was installed");
    assertThat(run("ping", "--output", "json")).isEqualTo(5);
    assertThat(output()).contains("'groundwork check' connects to all hosts");
    assertThat(CommandNames.NAMES).allMatch(name -> OtherWords.advice(name) == null);
  }

  @Test
  void severalInventoriesBelongIntoOneFolder() {
    assertThat(run("plan", "-i", "a.yaml", "-i", "b.yaml")).isEqualTo(5);
    assertThat(errors()).contains("put them into one folder");
  }

  @Test
  void withoutACommandTheNextStepsAreShown() throws IOException {
    assertThat(run()).isZero();
    assertThat(output()).contains("no inventory (hosts.yaml)", "groundwork init root@10.0.0.11-13");
    String file = directory.resolve("h.yaml").toString();
    Files.writeString(Path.of(file), "cluster: x\nhosts: {a: {address: 10.0.0.1}}\n");
    assertThat(run("-i", file)).isZero();
    assertThat(output()).contains("cluster x, 1 host, not installed", "groundwork plan -i " + file);
    Files.writeString(Path.of(file), "cluster: x\n");
    assertThat(run("-i", file)).isZero();
    assertThat(output()).contains("has errors", "groundwork validate -i " + file);
    assertThat(run("--output", "json")).isEqualTo(5);
  }

  @Test
  void everyCommandHasHelp() {
    for (String name : CommandNames.NAMES) {
      if (!name.equals("lab")) {
        assertThat(run(name, "--help")).as(name).isZero();
      }
    }
    assertThat(output()).contains("Examples:", "--limit", "--ask-sudo-password");
  }

  @ParameterizedTest
  @CsvSource({
    "exec -- true, true",
    "reboot, true",
    "reinstall, true",
    "backup -o a.tar, false",
    "rebuild --host a, false",
    "recover, false",
    "restore a.tar, false"
  })
  void helpLacksTheOptionsThatACommandRefuses(String command, boolean hasLimit) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    assertThat(run(words.get(0), "--help")).isZero();
    String help = output();
    assertThat(help).doesNotContain("--only=");
    assertThat(help.contains("--limit=")).isEqualTo(hasLimit);

    words.add(1, "--only=kafka");
    assertThat(run(words.toArray(String[]::new))).isEqualTo(5);
    assertThat(output() + errors()).contains("not supported by " + words.get(0));
  }

  @Test
  void helpShowsOnlyOptionsOfTheCommand() {
    assertThat(run("demo", "--help")).isZero();
    assertThat(output()).doesNotContain("sudo");
    assertThat(run("init", "--help")).isZero();
    assertThat(output()).contains("--inventory", "--force").doesNotContain("--limit");
    assertThat(run("schema", "--limit", "node1")).isEqualTo(5);
    assertThat(errors()).contains("--limit");
  }

  @Test
  void anErrorWritingToStandardOutputIsAFailure() {
    System.setOut(
        new PrintStream(
            new OutputStream() {
              @Override
              public void write(int b) throws IOException {
                throw new IOException("No space left on device");
              }
            }));
    assertThat(run("schema")).isEqualTo(1);
    assertThat(errors()).contains("stdout");
  }

  @Test
  void optionsAreAllowedBeforeTheCommand() throws IOException {
    Path file = Files.writeString(directory.resolve("h.yaml"), "cluster: x\n");
    assertThat(run("-i", file.toString(), "--output", "json", "validate")).isEqualTo(5);
    assertThat(output().lines())
        .allMatch(line -> line.startsWith("{\"event\":"))
        .last()
        .asString()
        .contains("summary");
  }

  @Test
  void anInventoryCanHaveTheNameOfACommand() {
    assertThat(CommandNames.command(List.of("-i", "lab", "install"))).isEqualTo("install");
    assertThat(run("-i", "lab", "validate")).isEqualTo(5);
    assertThat(output() + errors()).doesNotContain("Unmatched");
  }

  @Test
  void dataOfADeadHostCannotBeDeleted() {
    assertThat(run("remove", "--host", "n", "--gone", "--delete-data", "n", "-i", "h", "--yes"))
        .isEqualTo(5);
    assertThat(output()).contains("--gone and --delete-data cannot be used together");
  }

  @Test
  void validateReportsProblemsWithTheirPosition() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("h.yaml"),
            "cluster: x\nhosts:\n  a: {address: 10.0.0.1, roles: [zookeper]}\n");
    assertThat(run("validate", "-i", file.toString())).isEqualTo(5);
    assertThat(output()).contains(file + ":3:").contains("did you mean 'zookeeper'?");
  }

  @Test
  void validateWarnsOfFilesThatAreNotThere() throws IOException {
    Path jdk = Files.writeString(directory.resolve("jdk.tar.gz"), "");
    Path file =
        Files.writeString(
            directory.resolve("h.yaml"),
            """
            cluster: x
            ssh: {key: /none/id}
            components: {jdk: {archive: jdk.tar.gz}}
            hosts: {'a[1-2]': {address: 10.0.0.1-2, roles: [jdk]}}
            """);
    assertThat(run("validate", "-i", file.toString())).isZero();
    assertThat(output()).contains(":2:12: warning: /none/id does not exist", ", 1 warning");
    Files.delete(jdk);
    assertThat(run("validate", "-i", file.toString())).isZero();
    assertThat(output()).contains(":3:29: warning: " + jdk + " does not exist");
  }

  @Test
  void anEmptyPathIsAnErrorOnlyWhereNoInstallCouldWork() throws IOException {
    String text =
        """
        cluster: x
        components: {jdk: {archive: ""}, security: {encryption: none, authority: ""}}
        hosts: {a: {address: 10.0.0.1, roles: [jdk]%s}}
        """;
    Path file = directory.resolve("h.yaml");

    Files.writeString(file, text.formatted(", jdk: {archive: jdk.tar.gz}"));
    assertThat(run("validate", "-i", file.toString())).as(this::output).isZero();
    assertThat(output()).contains("warning: archive is empty", "warning: authority is empty");

    Files.writeString(file, text.formatted(""));
    assertThat(run("validate", "-i", file.toString())).isEqualTo(5);
    assertThat(output()).contains(":2:29", "jdk has no file to install; archive is empty");
  }

  @Test
  void aMissingInventoryIsAnError() {
    assertThat(run("install", "-i", directory.resolve("none.yaml").toString())).isEqualTo(5);
  }

  @Test
  void initReplacesAnExistingFileOnlyWithForce() throws IOException {
    String file = directory.resolve("hosts.yaml").toString();
    assertThat(run("init", "-i", file)).isZero();
    Files.writeString(Path.of(file), "mine");
    assertThat(run("init", "-i", file)).isEqualTo(5);
    assertThat(Files.readString(Path.of(file))).isEqualTo("mine");
    assertThat(run("init", "-i", file, "--force")).isZero();
    assertThat(Files.readString(Path.of(file))).startsWith("# The inventory");
  }

  @Test
  void everyPlaceholderOfANewInventoryIsReported() throws IOException {
    String file = directory.resolve("hosts.yaml").toString();
    assertThat(run("init", "-i", file)).isZero();
    long blanks =
        new String(InitCommand.starter(), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.startsWith("#") && line.contains("<"))
            .count();
    assertThat(run("validate", "-i", file)).isEqualTo(5);
    assertThat(output().lines().filter(line -> line.contains("placeholder is not filled in")))
        .hasSize((int) blanks);
  }

  @Test
  void aNewInventoryIsValidOnceItsPlaceholdersAreFilledIn() throws IOException {
    String filled = new String(InitCommand.starter(), StandardCharsets.UTF_8);
    for (int i = 1; i <= 3; i++) {
      filled = filled.replaceFirst("<address>", "10.0.0." + i);
    }
    filled =
        filled
            .replace("<user>", "vagrant")
            .replaceAll("<such as ([0-9.]+)>", "$1")
            .replaceAll("(archive: )<.*>", "$1/srv/dist/some.tgz");
    Path file = Files.writeString(directory.resolve("h.yaml"), filled);
    LoadResult result =
        InventoryLoader.load(file, new ComponentRegistry().schemas(), SecretSource.ofThisMachine());
    assertThat(result.problems()).isEmpty();
  }

  @Test
  void theManualPageHasTheHelpOfEveryCommand() {
    assertThat(run("manual")).isZero();
    for (String name : CommandNames.NAMES) {
      assertThat(output()).contains("\n.SH GROUNDWORK " + name.toUpperCase(Locale.ROOT) + "\n");
    }
    assertThat(output().lines().filter(line -> line.startsWith("'"))).isEmpty();
  }

  @Test
  void firstStepsHelpAndAdviceFitFortyColumns() {
    System.setProperty("groundwork.columns", "40");
    try {
      assertThat(run()).isZero();
      assertThat(run("--help")).isZero();
      assertThat(run("upgrade")).isEqualTo(5);
    } finally {
      System.clearProperty("groundwork.columns");
    }
    assertThat((output() + errors()).lines()).isNotEmpty().allMatch(line -> line.length() <= 40);
  }
}
