package io.groundwork.controller.session;

import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads and changes the known host keys of a host, and reads the keys that its sshd presents. */
public interface HostKeys {

  /**
   * Reads the keys that the host presents, without logging in, and compares them with known_hosts.
   * Connects through the host's bastion if it has one.
   *
   * @throws SessionException if the host or its bastion cannot be reached
   */
  Comparison compare(Host host);

  /**
   * Makes this key the only known key of the host. Lines of other hosts are not changed.
   *
   * @return the backup of the previous file, or empty if there was none
   * @throws SessionException if the file cannot be written
   */
  Optional<Path> accept(Host host, Key key);

  /**
   * A host key.
   *
   * @param type for example ssh-ed25519
   * @param blob the key in SSH's wire format, base64
   * @param fingerprint {@code SHA256:} and the digest, as ssh-keygen prints it
   */
  record Key(String type, String blob, String fingerprint) {
    @Override
    public String toString() {
      return type + " " + fingerprint;
    }
  }

  /**
   * The known keys of a host compared with those that it presents.
   *
   * @param place its address, with the port if that is not 22
   * @param file the known_hosts file in use
   * @param known the known keys without revoked ones
   * @param presented one key of each type that its sshd has
   * @param trusted whether the file contains a presented key and revokes none of them
   */
  record Comparison(
      String place, Path file, List<Key> known, List<Key> presented, boolean trusted) {

    /** Returns the presented key with this fingerprint. */
    public Optional<Key> presented(String fingerprint) {
      return presented.stream().filter(key -> key.fingerprint().equals(fingerprint)).findFirst();
    }
  }
}
