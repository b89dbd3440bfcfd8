package io.groundwork.inventory.read;

import static io.groundwork.inventory.read.InventoryFixture.load;
import static io.groundwork.inventory.read.InventoryFixture.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.read.InventoryFixture.SampleKafka;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that valid, ordinary YAML is read, and the usual spellings of values. */
class YamlFormsTest {
  private static final String START =
      "cluster: c\ncomponents: {jdk: {archive: /j}, kafka: {version: 3.9.1, archive: /k}}\n";
  private static final String HEX = "0123456789abcdef".repeat(8);

  private static Map<String, Host> hosts(String yaml) {
    LoadResult result = load(START + yaml);
    assertThat(problems(result)).isEmpty();
    return result.inventory().hosts();
  }

  private static Host host(String lines) {
    return hosts("hosts:\n  a:\n    address: 10.0.0.1\n    " + lines + "\n").get("a");
  }

  private static SampleKafka kafka(String lines) {
    return host("roles: [kafka]\n    kafka:\n      " + lines).settings("kafka", SampleKafka.class);
  }

  @Test
  void ownKeysWinOverMergedOnesAndEarlierMapsOverLaterOnes() {
    assertThat(
            hosts(
                """
                x-small: &small {heap: 1g, port: 9001}
                defaults: &large {heap: 8g, rack: &rack r1, port: 9002}
                hosts:
                  a: &broker {address: 10.0.0.1, roles: [kafka], kafka: {port: 9000, <<: [*small, *large]}}
                  b: {<<: *broker, address: 10.0.0.2, kafka: {rack: *rack}}
                """))
        .isEqualTo(
            hosts(
                """
                hosts:
                  a: {address: 10.0.0.1, roles: [kafka], kafka: {port: 9000, heap: 1g, rack: r1}}
                  b: {address: 10.0.0.2, roles: [kafka], kafka: {rack: r1}}
                """));
  }

  @Test
  void aProblemThatAnAliasCausesIsReportedAtTheAlias() {
    assertThat(problems(load(START + "hosts:\n  a: &a {address: 10.0.0.1}\n  b: {<<: *a}\n")))
        .singleElement()
        .asString()
        .startsWith(
            "5:11 address 10.0.0.1 is already used by a (4:19) (the alias takes this from 4:19)");
  }

  @Test
  void aMistakeInAnAnchorIsReportedOnce() {
    assertThat(
            problems(
                load(
                    START
                        + """
                        x-ssh: &ssh {port: many}
                        hosts:
                          a: {address: 10.0.0.1, ssh: *ssh}
                          b: {address: 10.0.0.2, ssh: *ssh}
                        """)))
        .containsExactly(
            "5:31 port: 'many' is not a whole number (the alias takes this from 3:20)");
  }

  @Test
  void tabsSeparateButStayInValues() {
    assertThat(
            kafka(
                    "properties:\t# mine\n\t\n\t# more\n        a:\tx\ty\t\n        b:\t\"\tz\"\n"
                        + "        c:\t|\n          all:\n          \tmake\n        d: [\t1,\n\t2]")
                .properties())
        .isEqualTo(Map.of("a", "x\ty", "b", "\tz", "c", "all:\n\tmake\n", "d", "1,2"));
  }

  @Test
  void aBlockThatBeginsWithATabKeepsAllItsTabs() {
    assertThat(kafka("rack: |\n        \tfirst\n        second:\tthird").rack())
        .isEqualTo("\tfirst\nsecond:\tthird\n");
  }

  @Test
  void jsonIsReadWithItsEscapes() {
    LoadResult result =
        load(
            """
            {\t"cluster":"c","ssh":{"user":"${u}","key":"\\/k\\u00e4\\ud83d\\ude00","agent":true},
            \t"hosts":{"a":{"address":"10.0.0.1","sudo":null}},"variables":{"u":"ops"}}
            """);
    assertThat(problems(result)).isEmpty();
    assertThat(result.inventory().hosts().get("a").ssh().user()).isEqualTo("ops");
    assertThat(result.inventory().hosts().get("a").ssh().key()).isEqualTo("/kä😀");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          heap: 1GB                                  | heap: 1g
          heap: 1.5 GiB                              | heap: 1536m
          version: v3.9.2                            | version: 3.9.2
          port: 19_092                               | port: 19092
          port: !!int "9093"                         | port: 9093
          rack: !!str null                           | rack: "null"
          log_dirs: /data/1/                         | log_dirs: [/data/1]
          log_dirs: /data/1,/data//2                 | log_dirs: [/data/1, /data/2]
          properties: {policy: [compact, delete]}    | properties: {policy: "compact,delete"}
          """)
  void spellingsOfASettingMeanTheSame(String usual, String plain) {
    assertThat(kafka(usual)).isEqualTo(kafka(plain));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ssh: {agent: True}               | ssh: {agent: true}
          ssh: {agent: yes}                | ssh: {agent: true}
          ssh: {agent: OFF}                | ssh: {agent: false}
          ssh: {host_keys: Accept-New}     | ssh: {host_keys: accept-new}
          ssh: {connect_timeout: 30s}      | ssh: {connect_timeout: 30}
          ssh: {connect_timeout: 1m30s}    | ssh: {connect_timeout: 90}
          ssh: {connect_timeout: 2 min}    | ssh: {connect_timeout: 120}
          ssh: {connect_timeout: 5000ms}   | ssh: {connect_timeout: 5}
          ssh: {connect_timeout: PT1M}     | ssh: {connect_timeout: 60}
          roles: kafka                     | roles: [kafka]
          roles: kafka, kafka-controller   | roles: [kafka, kafka-controller]
          """)
  void spellingsInAHostMeanTheSame(String usual, String plain) {
    assertThat(host(usual)).isEqualTo(host(plain));
  }

  @Test
  void oneMapStandsForAListOfOne() {
    assertThat(host("roles: nfs\n    nfs: {exports: {path: /e, clients: {c: 'rw,sync'}}}"))
        .isEqualTo(
            host("roles: [nfs]\n    nfs: {exports: [{path: /e, clients: {c: [rw, sync]}}]}"));
  }

  @Test
  void singleRolesOfGroupsAndHostsAddUp() {
    assertThat(
            hosts(
                "groups: {g: {roles: kafka}}\n"
                    + "hosts: {'k[1-1]': {address: 10.0.0.1, groups: g, roles: kafka-controller}}"))
        .isEqualTo(
            hosts(
                "groups: {g: {}}\nhosts: {k1: {address: 10.0.0.1, groups: [g], roles: [kafka,"
                    + " kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3001}}}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sha512:%s", "%s  kafka.tgz", "SHA512 (kafka.tgz) = %s", "k.tgz: %S"})
  void aDigestIsReadAsToolsPrintIt(String format) {
    assertThat(kafka("sha512: '" + format.formatted(HEX) + "'").sha512()).isEqualTo(HEX);
  }

  @Test
  void aDigestIsReadInGroupsOnSeveralLines() {
    String groups = HEX.replaceAll("(.{8})", "$1 ").replaceAll("(.{72})", "$1\n        ");
    assertThat(kafka("sha512: " + groups).sha512()).isEqualTo(HEX);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          k[01:03]   | 10.0.0.[1:3]        | k[01-03]    | 10.0.0.1-3
          k[1:5:2]   | 10.0.0.1-10.0.0.3   | k[1,3,5]    | 10.0.0.1-3
          k{08..10}  | 10.0.0.{1..3}       | k[08-10]    | 10.0.0.1-3
          """)
  void rangesOfAnsibleAndTheShellAreRead(String names, String addresses, String own, String ours) {
    String block = "hosts:\n  %s:\n    address: %s\n    roles: [kafka]\n";
    assertThat(hosts(block.formatted(names, addresses)))
        .hasSize(3)
        .isEqualTo(hosts(block.formatted(own, ours)));
  }

  @Test
  void variablesUseVariablesInAnyOrder() {
    LoadResult result =
        load(
            """
            cluster: c
            variables: {c: "${b}/c", b: "${a}/$${b}", a: "${env:WORDS}"}
            hosts: {a: {address: 10.0.0.1, ssh: {key: "${c}"}}}
            """);
    assertThat(result.inventory().hosts().get("a").ssh().key()).isEqualTo("not-a-number/${b}/c");
  }

  @Test
  void aPasswordInAngleBracketsIsReadInQuotes() {
    LoadResult result =
        load(START + "sudo: {password: \"<T0p>\"}\nhosts: {a: {address: 10.0.0.1}}\n");
    assertThat(result.inventory().hosts().get("a").sudo().password().reveal()).isEqualTo("<T0p>");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
  void anInsertedFileLosesItsByteOrderMark(String encoding, @TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("pw"), "\uFEFFpässword\r\n", Charset.forName(encoding));
    Path file = folder.resolve("hosts.yaml");
    Files.writeString(file, START + "sudo: {password: '${file:pw}'}\nhosts: {a: {address: a}}");

    assertThat(load(file).inventory().hosts().get("a").sudo().password().reveal())
        .isEqualTo("pässword");
    assertThat(load(file).inventory().secrets()).containsExactly(new Secret("pässword"));
  }

  @Test
  void aKeyIsFoundBesideTheInventoryUnlessTheCurrentDirectoryHasIt(@TempDir Path folder)
      throws IOException {
    Files.createFile(folder.resolve("id"));
    Files.createFile(folder.resolve("pom.xml"));
    Path file = folder.resolve("hosts.yaml");
    Files.writeString(
        file,
        START + "ssh: {key: pom.xml, bastion: {address: b, key: id}}\nhosts: {a: {address: a}}");

    Host.Ssh ssh = load(file).inventory().hosts().get("a").ssh();
    assertThat(ssh.key()).isEqualTo("pom.xml");
    assertThat(ssh.bastion().key()).isEqualTo(folder.resolve("id").toString());
  }

  /** A service restarts if its files change, so texts that were always read must stay. */
  @Test
  void textsThatNeedNoCorrectionStayAsWritten() {
    SampleKafka kafka =
        kafka(
            "heap: 1024M\n      rack: no\n      sha512: "
                + HEX.replace('a', 'A')
                + "\n      properties: {a: yes, b: 1GB, c: v1, d: '/x/', e: 'a, b', f: '', g: 1_000,"
                + " '<<': x, h: \"\\u00a0\"}");

    assertThat(kafka.heap().jvm()).isEqualTo("1024m");
    assertThat(kafka.rack()).isEqualTo("no");
    assertThat(kafka.sha512()).isEqualTo(HEX.replace('a', 'A'));
    assertThat(kafka.properties().values())
        .containsExactly("yes", "1GB", "v1", "/x/", "a, b", "", "1_000", "x", "\u00a0");
  }
}
