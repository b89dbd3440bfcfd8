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
      // Not parsed as a key: sshj would choose its provider of ciphers before we have.
      Buffer.PlainBuffer fields = new Buffer.PlainBuffer(blob);
      String type = fields.readString();
      for (int i = type.equals("ssh-ed25519") ? 1 : 2; i > 0; i--) {
        var _ = fields.readBytes();
      }
      if (type.equals(line.group(1)) && fields.available() == 0) {
        return type + " " + Base64.getEncoder().encodeToString(blob);
      }
      throw new IOException(file + " has a damaged key");
    } catch (IllegalArgumentException | Buffer.BufferException e) {
      throw new IOException(file + " has a damaged key", e);
    }
  }
}
