package io.groundwork.controller.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.SSHRuntimeException;

/**
 * The public key or the certificate of a user.
 *
 * @param type for example ssh-ed25519 or ssh-ed25519-cert-v01@openssh.com
 * @param blob the key in SSH's wire format, base64
 */
record UserKey(String type, String blob) {
  private static final String OPENSSH_FORMAT = "-----BEGIN OPENSSH PRIVATE KEY-----";
  private static final int MAGIC_LENGTH = "openssh-key-v1\0".length();

  static UserKey of(byte[] wire) throws IOException {
    return new UserKey(
        new Buffer.PlainBuffer(wire).readString(), Base64.getEncoder().encodeToString(wire));
  }

  static UserKey of(PublicKey key) {
    KnownHosts.HostKey same = KnownHosts.HostKey.of(key);
    return new UserKey(same.type(), same.blob());
  }

  /**
   * Reads a .pub file, or the public half of a private key in OpenSSH's format, which needs no
   * passphrase. Empty if the file is neither.
   */
  static Optional<UserKey> read(Path file) {
    try {
      String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
      if (text.startsWith(OPENSSH_FORMAT)) {
        return Optional.of(publicHalf(text.replaceAll("-----[A-Z ]+-----", "")));
      }
      String[] words = text.split("\\s+", 3);
      return words.length < 2
          ? Optional.empty()
          : Optional.of(of(Base64.getDecoder().decode(words[1])));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** See PROTOCOL.key of OpenSSH. */
  private static UserKey publicHalf(String base64) throws IOException {
    Buffer.PlainBuffer buffer = new Buffer.PlainBuffer(Base64.getMimeDecoder().decode(base64));
    buffer.readRawBytes(new byte[MAGIC_LENGTH]);
    buffer.readString(); // the cipher
    buffer.readString(); // the key derivation
    buffer.readBytes(); // its options
    buffer.readUInt32(); // the number of keys
    return of(buffer.readBytes());
  }

  byte[] wire() {
    return Base64.getDecoder().decode(blob);
  }

  boolean isCertificate() {
    return type.endsWith(SshAlgorithms.CERTIFICATE);
  }

  /** Returns the key that this certificate certifies, or else this key. */
  UserKey certified() {
    return certificate().map(certificate -> of(certificate.getKey())).orElse(this);
  }

  /** Returns when this certificate expired, if it has. */
  Optional<Instant> expiry() {
    return certificate()
        .map(certificate -> certificate.getValidBefore().toInstant())
        .filter(end -> end.isBefore(Instant.now()));
  }

  private Optional<Certificate<?>> certificate() {
    try {
      return isCertificate()
              && new Buffer.PlainBuffer(wire()).readPublicKey() instanceof Certificate<?> parsed
          ? Optional.of(parsed)
          : Optional.empty();
    } catch (IOException | SSHRuntimeException | UnsupportedOperationException e) {
      // sshj does not know the type. An ssh-agent can still sign with it.
      return Optional.empty();
    }
  }
}
