package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.ActiveExports;
import io.groundwork.agent.resource.system.ExportsText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applies exports to a server whose table and messages are those of exportfs 2.6.2. */
class ExportsTest {
  @TempDir Path root;

  private final List<String> commands = new ArrayList<>();
  private String tableAfterExport = "";
  private CommandResult exported = new CommandResult(0, "");

  private void put(String path, String text) throws IOException {
    Path file = root.resolve(path.substring(1));
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private LiveNode node() {
    return new LiveNode(
        root,
        (limit, argv) -> {
          commands.add(String.join(" ", argv));
          if (argv.contains("-a")) {
            put(ActiveExports.PATH, tableAfterExport);
          }
          return exported;
        },
        (pid, signal) -> false,
        digest -> {
          throw new AssertionError(digest);
        },
        query ->
            ((NodeQuery.Output) query).command().get(2).matches("backup|bk-03.example.com")
                ? new Answer.Text(
                    "10.0.0.3        STREAM bk-03.example.com\n10.0.0.3        DGRAM\n")
                : new Answer.Failure("", true)) {
      @Override
      public void write(String path, byte[] content, int uid, int gid, int mode)
          throws IOException {
        put(path, new String(content, StandardCharsets.UTF_8));
      }
    };
  }

  private void apply(String line) throws IOException {
    Files.createDirectories(root.resolve("etc/exports.d"));
    exports(line).apply(node(), Drift.NONE);
  }

  private static Exports exports(String line) {
    return new Exports(
        ExportsText.entries(line).stream()
            .map(each -> new Exports.Export(each.path(), each.client(), each.options()))
            .toList(),
        true);
  }

  private void link() throws IOException {
    Files.createDirectories(root.resolve("real/x"));
    Files.createSymbolicLink(root.resolve("link"), Path.of("real"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /a backup(rw)                    | /a bk-03.example.com(rw)             | 0
          /a 10.0.0.3(rw)                  | /a bk-03.example.com(rw)             | 0
          /a backup(rw)                    | /a 10.0.0.3(rw)                      | 0
          /link/x *(rw)                    | /real/x *(rw)                        | 0
          /a *(anonuid=4294967294)         | /a *(ro,anonuid=-2,sec=sys)          | 0
          /a *(no_auth_nlm,fsid=root,mp)   | /a *(insecure_locks,fsid=0,mountpoint) | 0
          /a *(sec=krb5p,rw,sec=sys,ro)    | /a *(ro,sec=krb5p,rw,sec=sys,ro)     | 0
          /a *(sec=krb5p)                  | /a *(ro,sec=sys)                     | 1
          /a *(crossmnt)                   | /a *(ro,nocrossmnt)                  | 1
          /a backup(rw)                    | /a 10.0.0.3(rw) *(rw)                | 1
          /a *(rw)                         | /a *.lab(rw)                         | 2
          /a unknown(rw)                   | /a other(rw)                         | 2
          """)
  void theServersSpellingOfAnExportIsNoDrift(String wanted, String active, int differences)
      throws IOException {
    link();
    put(ActiveExports.PATH, active);
    assertThat(exports(wanted).observe(node()).differences())
        .filteredOn(each -> !each.what().equals("content"))
        .hasSize(differences);
  }

  @Test
  void exportsAreWithdrawnByTheirRealPathAndWithIpv6InBrackets() throws IOException {
    link();
    put(Exports.PATH, "/link/x fd00::5(rw) fd00::/64(ro)\n/moved *(ro)");
    put(Exports.BY_HAND, "/moved *(ro)");
    put(ActiveExports.PATH, "/real/x fd00::5(rw) fd00::/64(ro)\n/moved *(ro)\n/own *(ro)");
    apply("");
    assertThat(commands)
        .containsExactly("exportfs -u [fd00::5]:/real/x", "exportfs -u [fd00::/64]:/real/x");
  }

  @Test
  void aFormerClientIsWithdrawnAfterTheNewOneIsExported() throws IOException {
    put(Exports.PATH, "/a 10.0.0.3(rw)");
    put(ActiveExports.PATH, "/a 10.0.0.3(rw)");
    tableAfterExport = "/a 10.0.0.3(rw) 10.0.0.0/24(rw)";
    apply("/a 10.0.0.0/24(rw)");
    assertThat(commands).containsExactly("exportfs -a", "exportfs -u 10.0.0.3:/a");
  }

  @Test
  void aFaultInTheOperatorsFileDoesNotFailTheRun() throws IOException {
    exported =
        new CommandResult(
            1,
            """
            exportfs: /etc/exports.d/groundwork.exports [2]: Neither 'subtree_check' or 'no_subtree_check' specified for export "*:/a".
            exportfs: Failed to stat /gone: No such file or directory
            """);
    tableAfterExport = "/a *(rw)\n/gone *(ro)";
    apply("/a *(rw)");
    assertThat(exports("/a *(rw)").observe(node())).isEqualTo(Drift.NONE);
  }

  @Test
  void anOptionThatTheServerDoesNotKnowFailsAlthoughTheFormerExportStays() {
    exported =
        new CommandResult(1, "exportfs: " + Exports.PATH + ":2: unknown keyword \"xprtsec=tls\"");
    tableAfterExport = "/a *(rw)";
    assertThatThrownBy(() -> apply("/a *(rw,xprtsec=tls)")).hasMessageContaining("unknown keyword");
  }

  @Test
  void anUnknownClientIsNamedAlthoughExportfsSucceeds() {
    exported = new CommandResult(0, "exportfs: Failed to resolve nosuch");
    assertThatThrownBy(() -> apply("/a nosuch(rw)"))
        .hasMessage("exportfs -a did not export /a to nosuch: exportfs: Failed to resolve nosuch");
  }
}
