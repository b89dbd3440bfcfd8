package io.groundwork.probe.mirror;

import io.groundwork.agent.query.Answer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs {@link MirrorAdmin} into a jar of its own, for the class path of a worker. */
public final class MirrorAdminPacker {
  private static final int MAJOR_VERSION_POSITION = 7;
  private static final byte JAVA_8 = 52;

  private MirrorAdminPacker() {}

  /** Returns the jar in Base64. Its class is marked for Java 8, on which Kafka 3 may run. */
  public static Answer.Text pack() {
    String name = MirrorAdmin.class.getName().replace('.', '/') + ".class";
    ByteArrayOutputStream jar = new ByteArrayOutputStream();
    try (InputStream in = MirrorAdmin.class.getResourceAsStream("/" + name);
        ZipOutputStream out = new ZipOutputStream(jar)) {
      byte[] code = Objects.requireNonNull(in).readAllBytes();
      code[MAJOR_VERSION_POSITION] = JAVA_8;
      out.putNextEntry(new ZipEntry(name));
      out.write(code);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Answer.Text(Base64.getEncoder().encodeToString(jar.toByteArray()));
  }
}
