package io.groundwork.agent.resource.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * Reads a plug-in of Kafka Connect: a tar.gz or zip with jars, or a single jar. Each jar is opened,
 * because a worker skips a damaged one without an error.
 */
public final class PluginContents {
  private static final String MANIFESTS = "META-INF/services/org.apache.kafka.";
  private static final int LONGEST_MANIFEST = 1 << 20;

  /** No plug-in is larger when it is unpacked. */
  private static final long MOST_BYTES = 4L << 30;

  private long bytes;
  private boolean hasJar;
  private final ClassVersions versions = new ClassVersions();

  private PluginContents() {}

  /**
   * Reads the file.
   *
   * @throws IOException if it or a jar in it is damaged, or if it has no jar
   */
  static ArchiveInfo read(Path file) throws IOException {
    PluginContents contents = new PluginContents();
    Map<String, String> release = new TreeMap<>();
    try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      if (!ZipEntries.isZip(in)) {
        contents.readTar(in);
      } else if (contents.readJar(file)) {
        release.put(ArchiveInfo.SINGLE_JAR, "true");
        contents.bytes = Files.size(file);
      } else {
        contents.readZip(in);
      }
    }
    if (!contents.hasJar) {
      throw new IOException("it has no jar with classes");
    }
    release.putAll(contents.versions.release());
    return new ArchiveInfo("", contents.bytes, release, List.of());
  }

  private void readTar(InputStream in) throws IOException {
    InputStream plain = new BufferedInputStream(new GZIPInputStream(in));
    TarEntries tar = new TarEntries(plain);
    for (TarArchiveEntry entry = tar.next(); entry != null; entry = tar.next()) {
      if (entry.getSize() > MOST_BYTES - bytes) {
        throw new IOException("its content exceeds " + MOST_BYTES + " bytes");
      }
      if (entry.isFile() && !entry.isSymbolicLink() && !entry.isLink()) {
        readEntry(entry.getName(), tar.content());
      }
    }
    // The checksum of gzip follows the end of the tar.
    plain.transferTo(OutputStream.nullOutputStream());
  }

  private void readZip(InputStream in) throws IOException {
    ZipEntries zip = new ZipEntries(in, MOST_BYTES);
    for (ZipEntry entry = zip.next(); entry != null; entry = zip.next()) {
      readEntry(entry.getName(), zip);
    }
  }

  private void readEntry(String name, InputStream content) throws IOException {
    // macOS adds a file ._NAME with the attributes of each file.
    if (!name.matches("(?is)(.*/)?(?!\\._)[^/]*\\.jar")) {
      bytes += content.transferTo(OutputStream.nullOutputStream());
      return;
    }
    Path jar = Files.createTempFile("groundwork-plugin", ".jar");
    try {
      try (OutputStream out = Files.newOutputStream(jar)) {
        bytes += content.transferTo(out);
      }
      try {
        var unused = readJar(jar);
      } catch (IOException e) {
        throw new IOException(name + " in it is damaged: " + e.getMessage(), e);
      }
    } finally {
      Files.delete(jar);
    }
  }

  /** Reads the classes that a jar declares for Kafka, and returns whether it has any classes. */
  private boolean readJar(Path file) throws IOException {
    try (ZipFile jar = new ZipFile(file.toFile())) {
      boolean hasClasses = false;
      for (ZipEntry entry : Collections.list(jar.entries())) {
        hasClasses |= entry.getName().endsWith(".class");
      }
      versions.add(jar, declaredClasses(jar));
      hasJar |= hasClasses;
      return hasClasses;
    }
  }

  /** Returns the classes that a jar declares for Kafka in manifests of Java's service loader. */
  public static List<String> declaredClasses(ZipFile jar) throws IOException {
    List<String> classes = new ArrayList<>();
    for (ZipEntry entry : Collections.list(jar.entries())) {
      if (entry.getName().startsWith(MANIFESTS)) {
        new String(jar.getInputStream(entry).readNBytes(LONGEST_MANIFEST), UTF_8)
            .lines()
            .map(line -> line.replaceFirst("#.*", "").strip())
            .filter(line -> !line.isEmpty())
            .forEach(classes::add);
      }
    }
    return classes;
  }
}
