package io.groundwork.controller.ssh;

import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.SSHRuntimeException;

/** A file with one public key in OpenSSH's format. */
public final class PublicKeyFile {
  public static final String HINT =
      "give the .pub file of 'ssh-keygen -t ed25519'; 'ssh-keygen -i -f FILE' converts one of PuTTY";

  /** Options before the key would let a file choose its own command. */
  private static final Pattern LINE =
      Pattern.compile("(ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp\\d+)\\s+(\\S+)(\\s.*)?");

  private PublicKeyFile() {}

  /** Returns the type and the Base64 of the key, without its comment. */
  public static String read(Path file) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IOException(file + " is missing, or is no readable file");
    }
    List<String> lines =
        TextFile.read(file, 1 << 16)
            .text()
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    Matcher line = LINE.matcher(lines.size() == 1 ? lines.getFirst() : "");
    if (!line.matches()) {
      boolean isPrivate = lines.stream().anyMatch(each -> each.contains("PRIVATE KEY"));
      throw new IOException(
          file + (isPrivate ? " is a private key" : " is not one line with one public key"));
    }
    try {
      byte[] blob = Base64.getDecoder().decode(line.group(2));
      KeyType type = KeyType.fromKey(new Buffer.PlainBuffer(blob).readPublicKey());
      return type + " " + Base64.getEncoder().encodeToString(blob);
    } catch (IllegalArgumentException | Buffer.BufferException | SSHRuntimeException e) {
      throw new IOException(file + " has a damaged key", e);
    }
  }
}
