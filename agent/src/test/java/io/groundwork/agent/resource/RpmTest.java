package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.node.TempNode;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.packages.PackageRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RpmTest {
  private static final List<Wanted> WANTED = List.of(Wanted.any("nfs-utils"));
  private static final String EXPIRED =
      """
      error: Verifying a signature using certificate 0123456789ABCDEF0123456789ABCDEF9A296436 (Packages):
        1. Certificate 89ABCDEF9A296436 invalid: certificate is not alive
      Error: GPG check FAILED
      """;

  private final List<String> removed = new ArrayList<>();
  @TempDir Path root;

  private LiveNode node(CommandRunner commands) {
    return new TempNode(
        root, commands, digest -> InputStream.nullInputStream(), query -> new Answer.Text(""));
  }

  private HostAnswer.PackageOffer trial(String fetched, String planned) throws IOException {
    LiveNode node =
        node((limit, argv) -> new CommandResult(1, argv.contains("makecache") ? fetched : planned));
    return new Rpm("yum").simulate(node, node, WANTED);
  }

  @Test
  void aDeadListOfMirrorsIsToldFromAMissingPackage() throws IOException {
    String missing = "No package nfs-utils available.\n";
    var dead =
        trial(
            "Could not retrieve mirrorlist http://mirrors.invalid/ error was\n14: curl#6\n",
            missing);
    assertThat(dead.hasFailedRepository()).isTrue();
    assertThat(dead.obstacle()).contains("mirrors.invalid");
    assertThat(trial("Importing GPG key 0x9A296436:\n", missing).hasFailedRepository()).isFalse();
  }

  /** dnf5 has dropped --downloaddir, and its install has no --destdir. */
  @ParameterizedTest
  @CsvSource({"dnf, --setopt=destdir=/scratch", "yum, --downloaddir=/scratch"})
  void aDownloadNamesItsDirectoryAsEveryVersionOfTheToolTakesIt(String tool, String option)
      throws IOException {
    List<List<String>> commands = new ArrayList<>();
    LiveNode node =
        node((limit, argv) -> {
          commands.add(argv);
          return new CommandResult(0, "");
        });
    new Rpm(tool).download(node, WANTED, "/scratch");
    assertThat(commands.get(commands.size() - 1))
        .endsWith("install", "nfs-utils", "--downloadonly", option);
  }

  @Test
  void aDeclinedTransactionShowsTheVersions() throws IOException {
    String table =
        "Installing:\n nfs-utils\n     x86_64  1:2.5.4-27.el9  baseos  431 k\n\nTransaction Summary\n";
    assertThat(trial("", table))
        .isEqualTo(HostAnswer.PackageOffer.of(Map.of("nfs-utils", "1:2.5.4-27.el9")));
  }

  @Test
  void anExpiredKeyIsFetchedAgainOnlyIfGroundworkHasImportedIt() throws IOException {
    LiveNode node =
        node((limit, argv) -> {
          if (argv.contains("-e")) {
            removed.add(argv.get(argv.size() - 1));
          }
          return argv.contains("install") && removed.isEmpty()
              ? new CommandResult(1, EXPIRED)
              : new CommandResult(0, "");
        });
    PackageRecord record = PackageRecord.of(node, "nfs");
    assertThatThrownBy(() -> new Rpm("dnf").install(node, WANTED, record))
        .hasMessageContaining("rpm -e --allmatches gpg-pubkey-9a296436");

    record.trust(node, Set.of("9a296436"));
    new Rpm("dnf").install(node, WANTED, record);

    assertThat(removed).containsExactly("gpg-pubkey-9a296436");
  }

  @Test
  void aNameThatOnlyOtherPackagesProvideIsRefusedWithThem() throws IOException {
    String table =
        "Installing:\n nmap-ncat  x86_64  3:7.92-3.el9  appstream  222 k\n\nTransaction Summary\n";
    LiveNode node =
        node((limit, argv) ->
            new CommandResult(
                1, argv.contains("repoquery") ? "provider nmap-ncat\n\nprovider netcat\n" : table));

    assertThat(new Rpm("dnf").simulate(node, node, List.of(Wanted.any("nc"))).obstacle())
        .isEqualTo("nc is a virtual package; name one that provides it: netcat, nmap-ncat");
  }
}
