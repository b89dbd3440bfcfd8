package io.groundwork.controller.command.init;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A tarball on this machine, as a new inventory names it. */
record LocalTarball(Path file) {

  /**
   * @param written the path for the inventory, which may have {version}
   */
  List<String> lines(String written) throws IOException {
    String archive = "archive: " + YamlText.quoted(written.replace("${", "$${"));
    String sha256 = sha256();
    return sha256 == null ? List.of(archive) : List.of(archive, "sha256: " + sha256);
  }

  /** Returns the digest; null if a file next to the tarball has one. */
  @Nullable String sha256() throws IOException {
    if (Files.exists(Path.of(file + ".sha512")) || Files.exists(Path.of(file + ".sha256"))) {
      return null;
    }
    MessageDigest digest = HexDigest.sha256();
    try (InputStream in = Files.newInputStream(file);
        OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
      in.transferTo(out);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
