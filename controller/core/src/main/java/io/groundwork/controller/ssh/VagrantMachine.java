package io.groundwork.controller.ssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * A machine that Vagrant has created. Its login and host key are kept in Vagrant's own directory
 * for it, which {@code vagrant destroy} empties.
 *
 * @param directory .vagrant/machines/NAME/PROVIDER
 */
public record VagrantMachine(String name, String id, Path directory, Path vagrantfile) {
  static final String KNOWN_HOSTS = "groundwork_known_hosts";

  /** Returns its name in the inventory. Vagrant allows more characters than a host name. */
  public String hostName() {
    return name.replaceAll("[^A-Za-z0-9.-]", "-");
  }

  Path knownHosts() {
    return directory.resolve(KNOWN_HOSTS);
  }

  /** Returns its name in known_hosts. Addresses and ports pass from one machine to another. */
  String hostKeyAlias() {
    return "vagrant-" + id.replaceAll("[^\\w.-]", "-");
  }

  /** Returns the cached output of {@code vagrant ssh-config}. */
  Path sshConfig() {
    return directory.resolve("groundwork_ssh_config");
  }

  boolean hasCurrentSshConfig() throws IOException {
    return Files.exists(sshConfig()) && Files.readString(sshConfig()).startsWith(stamp());
  }

  void storeSshConfig(String text) throws IOException {
    Path fresh = Files.createTempFile(directory, "groundwork", ".new");
    Files.writeString(fresh, stamp() + text);
    Files.move(fresh, sshConfig(), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Describes what the login depends on. Vagrant writes synced_folders at each boot. */
  private String stamp() throws IOException {
    StringBuilder stamp = new StringBuilder("# Cached by Groundwork for " + id + " " + directory);
    for (Path file :
        List.of(
            vagrantfile, directory.resolve("private_key"), directory.resolve("synced_folders"))) {
      stamp.append(' ').append(Files.exists(file) ? Files.getLastModifiedTime(file) : "-");
    }
    return stamp.append('\n').toString();
  }

  /** Checks whether a private key is one of Vagrant's. */
  static boolean isVagrantKey(String path) {
    return path.contains(".vagrant/machines/") || path.contains(".vagrant.d/");
  }
}
