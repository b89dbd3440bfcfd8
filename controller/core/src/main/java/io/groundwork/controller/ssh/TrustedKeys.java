package io.groundwork.controller.ssh;

import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.ssh.KnownHosts.Entry;
import io.groundwork.controller.ssh.KnownHosts.HostKey;
import io.groundwork.controller.ssh.KnownHosts.Marker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the known_hosts files say about one sshd.
 *
 * @param keys its own keys, from the first file that has any. The inventory's file comes first, so
 *     no other file can make a changed key pass
 * @param authorities the certificate authorities for it, from all files
 * @param revoked from all files
 */
record TrustedKeys(List<Entry> keys, List<Entry> authorities, List<Entry> revoked) {

  /**
   * Reads the inventory's file and the target's further ones.
   *
   * @throws SessionException if one cannot be read
   */
  static TrustedKeys of(SshTarget sshTarget, KnownHosts known) {
    Set<Path> files = new LinkedHashSet<>(List.of(known.file()));
    sshTarget.hostKeySources().files().stream().filter(Files::isReadable).forEach(files::add);
    List<Entry> keys = new ArrayList<>();
    List<Entry> marked = new ArrayList<>();
    // As in ssh, an authority for a name also counts on other ports.
    List<String> names =
        List.of(sshTarget.hostKeyName(), sshTarget.endpoint(), sshTarget.address());
    for (String name : new LinkedHashSet<>(names)) {
      boolean ownPort = name.equals(sshTarget.hostKeyName()) || name.equals(sshTarget.endpoint());
      for (Path file : files) {
        List<Entry> entries = read(sshTarget, file, name);
        marked.addAll(entries);
        if (keys.isEmpty() && ownPort) {
          keys.addAll(with(Marker.NONE, entries));
        }
      }
    }
    return new TrustedKeys(keys, with(Marker.AUTHORITY, marked), with(Marker.REVOKED, marked));
  }

  private static List<Entry> with(Marker marker, List<Entry> entries) {
    return entries.stream().filter(entry -> entry.marker() == marker).toList();
  }

  private static List<Entry> read(SshTarget sshTarget, Path file, String name) {
    try {
      return new KnownHosts(file).entriesFor(name);
    } catch (IOException e) {
      throw new SessionException(
          sshTarget.host(),
          "host key",
          "cannot read " + file + ": " + e,
          "Make the file readable, or set another one with ssh.known_hosts.");
    }
  }

  boolean knows(HostKey key) {
    return find(keys, key).isPresent();
  }

  Optional<Entry> authority(HostKey key) {
    return find(authorities, key);
  }

  /** Returns the error for a key that is revoked. */
  Optional<SessionException> revocation(SshTarget sshTarget, HostKey key) {
    return find(revoked, key)
        .map(entry ->
            new SessionException(
                sshTarget.host(),
                "host key revoked",
                sshTarget.endpoint()
                    + " presented "
                    + entry.key().fingerprint()
                    + ", which is revoked in "
                    + entry.place(),
                "Find out why the key was revoked, and create a new host key."));
  }

  private static Optional<Entry> find(List<Entry> entries, HostKey key) {
    return entries.stream().filter(entry -> entry.key().blob().equals(key.blob())).findFirst();
  }
}
