package io.groundwork.agent.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a program or library needs: its processor, its libraries (section .dynamic), and the
 * versions of their symbols (.gnu.version_r). The layout follows the ELF-64 specification and the
 * LSB's chapter on symbol versioning.
 */
public final class ElfFile {
  /** The number of bytes that {@link #isElf64} needs. */
  public static final int MAGIC_BYTES = 5;

  private static final byte[] MAGIC = {0x7f, 'E', 'L', 'F', 2};
  private static final int SHT_DYNAMIC = 6;
  private static final int SHT_GNU_VERNEED = 0x6ffffffe;
  private static final int DT_NEEDED = 1;
  private static final int VER_FLG_WEAK = 2;
  private final ByteBuffer elf;
  private final Set<String> libraries = new TreeSet<>();
  private final Set<String> versions = new TreeSet<>();

  private ElfFile(ByteBuffer elf) {
    this.elf = elf;
  }

  /** Checks whether a file that starts with these bytes is an ELF-64 file. */
  public static boolean isElf64(byte[] start) {
    return Arrays.equals(start, MAGIC);
  }

  /**
   * Returns what a file needs; null if it is not an ELF-64 file.
   *
   * @throws IOException if it is damaged
   */
  public static @Nullable ProgramRequirements read(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer start = ByteBuffer.allocate(MAGIC_BYTES);
      if (channel.read(start, 0) < MAGIC_BYTES || !isElf64(start.array())) {
        return null;
      }
      ByteBuffer elf = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
      elf.order(elf.get(5) == 2 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
      return new ElfFile(elf).read();
    } catch (IndexOutOfBoundsException | ArithmeticException | IllegalArgumentException e) {
      throw new IOException(file + " is not a complete ELF file", e);
    }
  }

  private ProgramRequirements read() {
    int sections = Math.toIntExact(elf.getLong(0x28));
    int sectionSize = elf.getShort(0x3a) & 0xffff;
    for (int i = 0; i < (elf.getShort(0x3c) & 0xffff); i++) {
      int section = sections + i * sectionSize;
      int type = elf.getInt(section + 4);
      if (type == SHT_DYNAMIC || type == SHT_GNU_VERNEED) {
        int strings = offset(sections + elf.getInt(section + 0x28) * sectionSize);
        if (type == SHT_DYNAMIC) {
          readLibraries(offset(section), Math.toIntExact(elf.getLong(section + 0x20)), strings);
        } else {
          readVersions(offset(section), elf.getInt(section + 0x2c), strings);
        }
      }
    }
    return ProgramRequirements.of(arch(), libraries, versions);
  }

  /** Returns the processor as printed by {@code uname -m}. */
  private String arch() {
    int machine = elf.getShort(0x12) & 0xffff;
    return switch (machine) {
      case 21 -> elf.order() == ByteOrder.BIG_ENDIAN ? "ppc64" : "ppc64le";
      case 22 -> "s390x";
      case 62 -> "x86_64";
      case 183 -> "aarch64";
      case 243 -> "riscv64";
      case 258 -> "loongarch64";
      default -> "machine-" + machine;
    };
  }

  private int offset(int section) {
    return Math.toIntExact(elf.getLong(section + 0x18));
  }

  private void readLibraries(int table, int size, int strings) {
    for (int entry = table; entry - table < size && elf.getLong(entry) != 0; entry += 16) {
      if (elf.getLong(entry) == DT_NEEDED) {
        libraries.add(string(strings + Math.toIntExact(elf.getLong(entry + 8))));
      }
    }
  }

  private void readVersions(int table, int count, int strings) {
    int need = table;
    // Real files name a few dozen libraries and versions; the limits end loops in damaged ones.
    for (int i = 0; i < Math.min(count, 256); i++) {
      int version = need + elf.getInt(need + 8);
      for (int j = 0; j < Math.min(elf.getShort(need + 2) & 0xffff, 256); j++) {
        if ((elf.getShort(version + 4) & VER_FLG_WEAK) == 0) {
          versions.add(string(strings + elf.getInt(version + 8)));
        }
        version += elf.getInt(version + 12);
      }
      need += elf.getInt(need + 12);
    }
  }

  private String string(int from) {
    int end = from;
    while (elf.get(end) != 0 && end - from < 255) {
      end++;
    }
    byte[] bytes = new byte[end - from];
    elf.get(from, bytes);
    return new String(bytes, StandardCharsets.US_ASCII);
  }
}
