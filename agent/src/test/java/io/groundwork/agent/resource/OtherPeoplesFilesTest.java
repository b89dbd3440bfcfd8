package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what a take-over and a hand-back do to files that are not the cluster's. */
class OtherPeoplesFilesTest extends TakeoverFixture {
  /** Users as uid and gid: a stranger, the service, the former user, one of its group, staff. */
  private static final int[][] USERS = {
    {2000, 2000}, {KAFKA, KAFKA}, {1005, 1005}, {2001, 1005}, {2002, 50}
  };

  private void set(String path, int uid, int gid, int mode) throws IOException {
    machine.node().chown(path, uid, gid);
    machine.node().chmod(path, mode);
  }

  /** Returns the uids of the users who can read a file, by the kernel's rules. */
  private List<Integer> readers(String file) throws IOException {
    List<Integer> readers = new ArrayList<>();
    for (int[] user : USERS) {
      boolean may = true;
      for (Path path = Path.of(file); path.getNameCount() > 0; path = path.getParent()) {
        var status = machine.node().stat(path.toString());
        int shift = status.uid() == user[0] ? 6 : status.gid() == user[1] ? 3 : 0;
        may &= (status.mode() >> shift & (status.isFile() ? 4 : 1)) != 0;
      }
      if (may) {
        readers.add(user[0]);
      }
    }
    return readers;
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/kafka, 0, 1005, 750, /etc/kafka/secrets/deep/jaas.conf, 0, 0",
    "/etc/kafka, 0, 0, 700, /etc/kafka/keys.jks, 0, 50",
    "/etc/kafka, 1005, 1005, 750, /etc/kafka/keys.jks, 0, 50",
    "/etc/kafka, 0, 50, 710, /etc/kafka/keys.jks, 0, 0",
    "/opt/former, 1005, 1005, 700, /opt/former/server.properties, 1005, 1005",
    "/opt/former, 1005, 1005, 750, /opt/former/admin.properties, 0, 0",
    "/opt, 0, 1005, 750, /opt/former/admin.properties, 0, 0",
    "/opt, 0, 1005, 750, /opt/other/password, 0, 50"
  })
  void aSecretKeepsExactlyItsReaders(
      String directory, int uid, int gid, String mode, String secret, int owner, int group)
      throws IOException {
    install(Layout.OTHER_UNIT);
    machine.put(secret, "password=4\n");
    set(secret, owner, group, 0644);
    set(directory, uid, gid, Integer.parseInt(mode, 8));
    List<Integer> before = readers(secret);
    Map<String, String> original = files();

    apply(turn());
    assertThat(readers(secret)).isEqualTo(before);
    assertThat(readers(wanted + "/meta.properties")).containsExactly(KAFKA);
    assertThat(machine.node().stat(secret).uid()).isEqualTo(owner);

    apply(List.of(HAND_BACK));
    assertHandedBack(original);
  }

  @Test
  void thePlanNamesWhatIsClosedAndWhatStaysAmongTheData() throws IOException {
    install(Layout.SUPERVISOR);
    assertThat(plan())
        .anyMatch(line ->
            line.startsWith("mode: admin.properties, server.properties in /opt/former -> closed"))
        .anyMatch(line ->
            line.startsWith("others: backup.tgz in /opt/former/data -> left to their owners"));
  }

  @Test
  void aFileThatIsSetAsideStaysSecret() throws IOException {
    install(Layout.OTHER_UNIT);
    apply(turn());
    assertThat(readers("/etc/kafka/log4j.properties.before-takeover")).isEmpty();
  }

  @Test
  void theServiceCannotReadWhatAClosedDataDirectoryHasProtected() throws IOException {
    install(Layout.SUPERVISOR);
    apply(turn());
    assertThat(readers(wanted + "/backup.tgz")).isEmpty();
  }

  @Test
  void aFileIsNotClosedToTheOwnerOfItsDirectory() throws IOException {
    install(Layout.SUPERVISOR);
    machine.node().chmod("/opt/former", 0700);
    assertThat(plan())
        .singleElement()
        .asString()
        .contains("chown former /opt/former/admin.properties");

    machine.node().chown("/opt/former/admin.properties", 1005, 0);
    apply(turn());
    assertTakenOver();
  }

  @ParameterizedTest
  @EnumSource(names = {"SCRIPTS", "OTHER_UNIT"})
  void onlyTheClustersFilesChangeTheirOwner(Layout layout) throws IOException {
    install(layout);
    List<String> others =
        List.of("/backup.tgz", "/dump-2024/orders.sql", "/orders-0/notes.txt", "/gc.log");
    for (String other : others) {
      machine.put(former.data + other, "");
    }
    Map<String, String> original = files();

    apply(turn());
    assertTakenOver();
    for (String other : others) {
      assertThat(machine.node().stat(wanted + other).uid()).as(other).isZero();
    }
    assertThat(machine.node().stat(wanted + "/dump-2024").uid()).isZero();

    apply(List.of(HAND_BACK));
    assertHandedBack(original);
  }

  @Test
  void theHandBackGivesNewPartitionsToTheFormerUserButNoNewFilesOfOthers() throws IOException {
    install(Layout.OTHER_UNIT);
    apply(turn());
    String segment = wanted + "/new-0/00000000000000000000.log";
    machine.put(segment, "");
    machine.run(Duration.ofSeconds(9), List.of("chown", "-R", "990:990", "--", wanted + "/new-0"));
    machine.put(wanted + "/backup.tgz", "");
    machine.node().chown(wanted + "/backup.tgz", 2000, 2000);

    apply(List.of(HAND_BACK));

    assertThat(machine.node().stat(segment).uid()).isEqualTo(1005);
    assertThat(machine.node().stat(wanted + "/backup.tgz").uid()).isEqualTo(2000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/db", "/services/postgres/15"})
  void aDataDirectoryThatAnotherUserNeedsIsRefused(String entry) throws IOException {
    install(Layout.OTHER_UNIT);
    Files.createDirectories(machine.at(wanted + entry));
    set(wanted + entry, 2000, 2000, 0700);
    assertThat(plan())
        .singleElement()
        .asString()
        .contains("also holds " + wanted + entry + " of uid 2000");
  }

  @Test
  void soIsTheHomeOfALogin() throws IOException {
    install(Layout.OTHER_UNIT);
    machine.put(wanted + "/.ssh/authorized_keys", "");
    assertThat(plan()).singleElement().asString().contains(".ssh, which a login needs");
  }
}
