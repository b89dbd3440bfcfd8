package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script answers as Vagrant does with VirtualBox, while node1 runs and node2 is halted. */
class VagrantProjectTest {
  private static final String NODE1 = ".vagrant/machines/node1/virtualbox/";
  private static final String ANSWERS =
      """
      #!/bin/sh
      echo "$1" >>calls
      echo 'a line that the Vagrantfile prints'
      case "$*" in
        status*) echo 1,node2,state,poweroff; echo 1,node1,state,running ;;
        'ssh-config node1 --machine-readable')
          printf '%s\\n' '1,node1,ssh-config,Host node1\\n  HostName 127.0.0.1\\n  User vagrant\\n  Port 2222\\n  IdentityFile "/a%!(VAGRANT_COMMA) b/key"\\n' ;;
        *) exit 1 ;;
      esac
      """;

  @TempDir Path folder;

  @BeforeEach
  void createMachines() throws IOException {
    write("Vagrantfile", "");
    write(NODE1 + "id", "0a-1");
    write(".vagrant/machines/node2/virtualbox/id", "0b-2");
    assertThat(write("vagrant", ANSWERS).toFile().setExecutable(true)).isTrue();
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private VagrantProject newRun() {
    return new VagrantProject(folder, folder.resolve("vagrant").toString());
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  private Host host(String ssh) {
    return HostsYaml.host("{address: 192.168.56.11, ssh: {vagrant: " + folder + ssh + "}}");
  }

  @Test
  void theLoginIsVagrantsUnlessTheInventorySaysOtherwise() {
    newRun().running("node1");

    SshTarget target = SshTarget.of(host(""));
    assertThat(target.label()).isEqualTo("vagrant@[127.0.0.1]:2222");
    assertThat(target.credentials().identityFiles()).containsExactly(Path.of("/a, b/key"));
    assertThat(target.hostKeyName()).isEqualTo("vagrant-0a-1");
    assertThat(SshTarget.of(host(", user: ops, address: 192.168.56.11, port: 22")).label())
        .isEqualTo("ops@192.168.56.11");
  }

  @Test
  void vagrantIsNotAskedAgainWhileNothingChanges() throws IOException {
    newRun().running("node1");
    write(NODE1 + "box_meta", "written by every command");
    newRun().running("node1");

    assertThat(calls()).containsExactly("status", "ssh-config");
  }

  @ParameterizedTest
  @ValueSource(strings = {"id", "private_key", "synced_folders"})
  void aNewMachineKeyOrBootIsAskedFor(String file) throws IOException {
    VagrantProject project = newRun();
    project.running("node1");
    write(NODE1 + file, "new");
    project.running("node1");

    assertThat(calls()).hasSize(4);
  }

  @Test
  void aHaltedOrMissingMachineNamesTheCommand() {
    assertThatThrownBy(() -> newRun().running("node2"))
        .hasMessageContainingAll("not running", "vagrant up node2");
    assertThatThrownBy(() -> newRun().running("node3"))
        .hasMessageContainingAll("not created", "vagrant up");
  }

  @Test
  void aDestroyedMachineIsGone() throws IOException {
    Files.delete(folder.resolve(NODE1 + "id"));

    assertThat(new SshReachability().of(host(""))).isEmpty();
  }

  @Test
  void vagrantsOwnErrorIsShown() throws IOException {
    write("vagrant", "#!/bin/sh\necho 1,,error-exit,Vagrant::Errors::X,No usable provider; exit 1");

    assertThatThrownBy(() -> newRun().running("node1"))
        .hasMessageContaining("Vagrant failed · No usable provider");
  }

  @Test
  void aFolderWithoutAVagrantfileIsBadInput() throws IOException {
    Files.delete(folder.resolve("Vagrantfile"));

    assertThatThrownBy(() -> newRun().running("node1")).hasMessageContaining("no Vagrantfile");
  }
}
