package io.groundwork.agent.resource.archive;

import io.groundwork.agent.platform.ProgramRequirements;
import io.groundwork.agent.resource.kubernetes.ImageNames;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * The information about an archive that planning needs. It is read where the archive is: on the
 * machine that runs Groundwork, or on a host that has downloaded it.
 *
 * @param topDirectory the top-level directory that contains everything else
 * @param unpackedBytes the unpacked size in bytes
 * @param release what it says of itself: for a JDK the entries of its {@code release} file, for an
 *     archive of images {@link #IMAGES}, for Kafka {@link #ZOOKEEPER}
 * @param programs what its native programs need, one entry for each processor
 */
public record ArchiveInfo(
    String topDirectory,
    long unpackedBytes,
    Map<String, String> release,
    List<ProgramRequirements> programs) {
  /** The top directory of a file that is not a tarball. */
  public static final String PROGRAM = "a single program";

  /** Key in {@code release} of the names of images, separated by spaces. */
  public static final String IMAGES = "images";

  /** Key in {@code release} of the version of the ZooKeeper in Kafka's tarball. */
  public static final String ZOOKEEPER = "zookeeper";

  /** Key in {@code release} of a plug-in that is one jar, and is not unpacked. */
  public static final String SINGLE_JAR = "single-jar";

  /** Key in {@code release} of the Java that a plug-in or a jar needs. */
  public static final String NEEDED_JAVA = "needed-java";

  /** Key in {@code release} of the version that the manifest of a Java agent states. */
  public static final String AGENT_VERSION = "agent-version";

  private static final byte[] ELF = {0x7f, 'E', 'L', 'F'};
  private static final int BUFFER = 1 << 16;
  private static final int LONGEST_RELEASE = 1 << 16;
  private static final int LONGEST_INDEX = 1 << 20;

  private static final Pattern KAFKAS_ZOOKEEPER =
      Pattern.compile("kafka_[^/]+/libs/zookeeper-([0-9.]+)\\.jar");

  /** Reading ends after this many unpacked bytes. No JDK is larger. */
  private static final long MOST = 4L << 30;

  /** What a file is expected to be. */
  public enum Content {
    /** A tarball or a program whose version the inventory gives. */
    RELEASE,
    /** The same without a version, which is looked for in the release file of a JDK. */
    UNVERSIONED_RELEASE,
    /** Any other file, such as a jar, a manifest or an archive of images. */
    OTHER_FILE,
    /** A file that the user edits. On this machine it needs no digest. */
    USER_FILE,
    /** A {@link #USER_FILE} with objects of Kubernetes. On this machine it can be a folder. */
    MANIFEST,
    /** A plug-in of Kafka Connect. */
    PLUGIN,
    /** A jar for Java's option -javaagent. */
    JAVA_AGENT
  }

  /** Returns the key in {@code release} for a package that needs more than {@link #NEEDED_JAVA}. */
  public static String neededJavaOf(String javaPackage) {
    return NEEDED_JAVA + "/" + javaPackage;
  }

  /**
   * Reads an archive.
   *
   * @throws IOException if it is damaged, or something else
   */
  public static ArchiveInfo of(Path file, Content content) throws IOException {
    return switch (content) {
      case RELEASE -> ofRelease(file, false);
      case UNVERSIONED_RELEASE -> ofRelease(file, true);
      case OTHER_FILE, USER_FILE, MANIFEST -> ofOtherFile(file);
      case PLUGIN -> PluginContents.read(file);
      case JAVA_AGENT -> ofJavaAgent(file);
    };
  }

  private static ArchiveInfo ofJavaAgent(Path file) throws IOException {
    try (JarFile jar = new JarFile(file.toFile(), false)) {
      Manifest manifest = jar.getManifest();
      Attributes main = manifest == null ? new Attributes() : manifest.getMainAttributes();
      String premain = main.getValue("Premain-Class");
      if (premain == null) {
        throw new IOException("its manifest has no Premain-Class");
      }
      ClassVersions versions = new ClassVersions();
      versions.add(jar, List.of(premain));
      Map<String, String> release = versions.release();
      String version = main.getValue("Implementation-Version");
      if (version != null) {
        release.put(AGENT_VERSION, version);
      }
      return new ArchiveInfo("", Files.size(file), release, List.of());
    }
  }

  private static ArchiveInfo ofRelease(Path file, boolean withRelease) throws IOException {
    if (isProgram(file)) {
      return new ArchiveInfo(PROGRAM, Files.size(file), Map.of(), ArchivePrograms.ofProgram(file));
    }
    long unpacked = unpackedBytes(file);
    try (InputStream in = Files.newInputStream(file)) {
      TarEntries tar = new TarEntries(plain(in));
      TarArchiveEntry entry = tar.next();
      if (entry == null) {
        throw new IOException("it is empty");
      }
      String top = topDirectory(entry.getName());
      Map<String, String> release = new TreeMap<>();
      long passed = 0;
      ArchivePrograms programs = new ArchivePrograms();
      while (entry != null) {
        Matcher zookeeper = KAFKAS_ZOOKEEPER.matcher(plain(entry.getName()));
        if (withRelease && plain(entry.getName()).equals(top + "/release") && entry.isFile()) {
          release.putAll(release(tar.content().readNBytes(LONGEST_RELEASE)));
        } else if (zookeeper.matches()) {
          release.put(ZOOKEEPER, zookeeper.group(1));
        } else {
          programs.add(entry, tar.content());
        }
        passed += Math.min(entry.getSize(), MOST);
        entry = passed < MOST ? tar.next() : null;
      }
      return new ArchiveInfo(top, unpacked, release, programs.requirements());
    }
  }

  /** Reads a file that is not a release. It may be an archive of images, or a jar. */
  static ArchiveInfo ofOtherFile(Path file) throws IOException {
    List<String> images = images(Files.newInputStream(file));
    Map<String, String> release =
        images.isEmpty() ? neededJava(file) : Map.of(IMAGES, String.join(" ", images));
    return new ArchiveInfo("", Files.size(file), release, List.of());
  }

  private static Map<String, String> neededJava(Path file) throws IOException {
    ClassVersions versions = new ClassVersions();
    try (ZipFile jar = new ZipFile(file.toFile())) {
      versions.add(jar, PluginContents.declaredClasses(jar));
    } catch (ZipException | EOFException e) {
      return Map.of(); // It is another kind of file, such as a manifest.
    }
    return versions.release();
  }

  /** Returns the names of the images in an archive, and closes it. Other files have none. */
  public static List<String> images(InputStream archive) {
    try (InputStream in = new BufferedInputStream(archive, BUFFER)) {
      in.mark(2);
      boolean isCompressed = (in.read() | in.read() << 8) == GZIPInputStream.GZIP_MAGIC;
      in.reset();
      TarEntries tar = new TarEntries(isCompressed ? plain(in) : in);
      List<String> names = List.of();
      for (TarArchiveEntry entry = tar.next(); entry != null; entry = tar.next()) {
        String name = plain(entry.getName());
        if (name.equals(ImageNames.INDEX) || name.equals("index.json")) {
          byte[] index = tar.content().readNBytes(LONGEST_INDEX);
          names = ImageNames.inIndex(new String(index, StandardCharsets.UTF_8));
        }
        if (name.equals(ImageNames.INDEX)) {
          break;
        }
      }
      return names;
    } catch (IOException e) {
      return List.of(); // It is another kind of file, such as a manifest.
    }
  }

  private static InputStream plain(InputStream in) throws IOException {
    return new BufferedInputStream(new GZIPInputStream(in, BUFFER), BUFFER);
  }

  /**
   * Checks for an executable, which starts with the ELF magic number. Some programs are released
   * without an archive.
   */
  private static boolean isProgram(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(ELF.length), ELF);
    }
  }

  private static String topDirectory(String name) {
    String plain = plain(name);
    int slash = plain.indexOf('/');
    return slash < 0 ? plain : plain.substring(0, slash);
  }

  private static String plain(String name) {
    return name.startsWith("./") ? name.substring(2) : name;
  }

  /**
   * Returns the size that gzip stores at the end of the file. The field wraps around at 4 GiB, so a
   * size smaller than the file is replaced by an estimate.
   */
  private static long unpackedBytes(Path file) throws IOException {
    try (RandomAccessFile tail = new RandomAccessFile(file.toFile(), "r")) {
      if (tail.length() < 18) {
        throw new EOFException("it is shorter than a gzip header");
      }
      tail.seek(tail.length() - 4);
      long size = Integer.toUnsignedLong(Integer.reverseBytes(tail.readInt()));
      return size >= tail.length() ? size : tail.length() * 2;
    }
  }

  /** Parses lines of the form NAME="VALUE". */
  private static Map<String, String> release(byte[] bytes) {
    Map<String, String> entries = new TreeMap<>();
    for (String line : new String(bytes, StandardCharsets.UTF_8).split("\\R", -1)) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        String value = line.substring(equals + 1).strip();
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        entries.put(
            line.substring(0, equals).strip(),
            quoted ? value.substring(1, value.length() - 1) : value);
      }
    }
    return entries;
  }
}
