package io.groundwork.agent.resource.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds the Java without which a plug-in cannot work: that of the classes which it declares, and at
 * least that of its oldest class. Its newest class says nothing, because libraries bring classes
 * that they load only on a newer Java.
 */
final class ClassVersions {
  private static final int MAGIC = 0xCAFEBABE;
  private static final int HEADER = 8;

  /** Class files of Java N have the version N + 44. */
  private static final int JAVA_OFFSET = 44;

  /** No host has an older Java. */
  private static final int OLDEST_JAVA = 8;

  private final Map<String, Integer> oldestByPackage = new TreeMap<>();
  private int declared;

  /**
   * Adds a jar. An older Java reads neither its module descriptor, nor the classes that a
   * multi-release jar has below META-INF.
   */
  void add(ZipFile jar, Collection<String> declaredClasses) throws IOException {
    for (ZipEntry entry : Collections.list(jar.entries())) {
      String path = entry.getName();
      if (path.endsWith(".class")
          && !path.startsWith("META-INF/")
          && !path.endsWith("module-info.class")) {
        String name = path.substring(0, path.lastIndexOf('.')).replace('/', '.');
        int java = javaOf(jar, entry);
        if (java > 0) {
          oldestByPackage.merge(
              name.substring(0, Math.max(0, name.lastIndexOf('.'))), java, Math::min);
          declared = Math.max(declared, declaredClasses.contains(name) ? java : 0);
        }
      }
    }
  }

  /** Returns the entries for {@link ArchiveInfo#release}; none without classes. */
  Map<String, String> release() {
    Map<String, String> release = new TreeMap<>();
    if (!oldestByPackage.isEmpty()) {
      int needed = Math.max(declared, Collections.min(oldestByPackage.values()));
      release.put(ArchiveInfo.NEEDED_JAVA, Integer.toString(needed));
      oldestByPackage.forEach((name, java) -> {
        if (java > Math.max(needed, OLDEST_JAVA)) {
          release.put(ArchiveInfo.neededJavaOf(name), java.toString());
        }
      });
    }
    return release;
  }

  /** Returns the Java that a class was compiled for; 0 if the entry is no class file. */
  private static int javaOf(ZipFile jar, ZipEntry entry) throws IOException {
    try (InputStream in = jar.getInputStream(entry)) {
      ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER));
      return header.limit() == HEADER && header.getInt(0) == MAGIC
          ? header.getChar(HEADER - Character.BYTES) - JAVA_OFFSET
          : 0;
    }
  }
}
