package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.kafka.partitions.BrokerDisks;
import io.groundwork.controller.component.kafka.partitions.BrokerDisks.LogDisk;
import io.groundwork.controller.component.kafka.partitions.SpaceAvailable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks how full the log directories will be while moves are planned.
 *
 * <p>Directories on the same file system share it in equal parts. Files other than replicas count
 * where they take clearly more of a disk than on the disk with the fewest of them: smaller
 * differences come from indexes and the file system itself, and moving data would not remove them.
 */
final class DiskSpace {
  /** The share of a disk from which a difference in other files counts. */
  private static final double OTHER_FILES = 0.05;

  private final List<Volume> volumes = new ArrayList<>();

  /** A file system. Its room does not grow with what leaves, so moves fit in any order. */
  private static final class FileSystem {
    private final long size;
    private final double otherFiles;
    private long room;

    FileSystem(List<LogDisk> directories) {
      Answer.Disk disk = directories.get(0).disk();
      long deleted = directories.stream().mapToLong(LogDisk::deletedBytes).sum();
      long replicas = directories.stream().mapToLong(each -> each.directory().bytes()).sum();
      size = Math.max(1, disk.used() + disk.free());
      otherFiles = Math.max(0, disk.used() - deleted - replicas) / (double) size;
      room = SpaceAvailable.room(disk) + deleted;
    }
  }

  /** A log directory with its part of a file system. */
  static final class Volume {
    private final int broker;
    private final LogDisk measured;
    private final FileSystem fileSystem;
    private final double capacity;
    private double otherFiles;
    private long bytes;
    private int replicas;

    private Volume(int broker, LogDisk measured, FileSystem fileSystem, int sharing) {
      this.broker = broker;
      this.measured = measured;
      this.fileSystem = fileSystem;
      this.capacity = fileSystem.size / (double) sharing;
      this.bytes = measured.directory().bytes();
      this.replicas = measured.directory().replicas().size();
    }

    int broker() {
      return broker;
    }

    String path() {
      return measured.directory().path();
    }

    /** Returns the directory as it was before any move. */
    LogDisk measured() {
      return measured;
    }

    double capacity() {
      return capacity;
    }

    /** Returns the size of its replicas after the moves so far. */
    long bytes() {
      return bytes;
    }

    /** Returns the share of its capacity that is taken after the moves so far. */
    double load() {
      return otherFiles + bytes / capacity;
    }

    /** Returns the bytes that it can still get. */
    long room() {
      return Math.max(0, fileSystem.room);
    }

    /** Checks whether a replica from this directory fits, which needs no room on the same disk. */
    boolean canTake(Volume from, long size) {
      return from.fileSystem == fileSystem || size <= room();
    }

    /** Plans a new replica. */
    void add(long size) {
      fileSystem.room -= size;
      bytes += size;
      replicas++;
    }

    /** Plans the move of a replica to this directory. */
    void take(Volume from, long size) {
      add(size);
      fileSystem.room += from.fileSystem == fileSystem ? size : 0;
      from.bytes -= size;
      from.replicas--;
    }
  }

  DiskSpace(List<BrokerDisks> brokers) {
    for (BrokerDisks broker : brokers) {
      Map<String, List<LogDisk>> byMount =
          broker.online().stream().collect(Collectors.groupingBy(d -> d.disk().mountPoint()));
      for (List<LogDisk> sharing : byMount.values()) {
        FileSystem fileSystem = new FileSystem(sharing);
        sharing.forEach(d -> volumes.add(new Volume(broker.id(), d, fileSystem, sharing.size())));
      }
    }
    volumes.sort(Comparator.comparingInt(Volume::broker).thenComparing(Volume::path));
    double fewest = volumes.stream().mapToDouble(v -> v.fileSystem.otherFiles).min().orElse(0);
    for (Volume volume : volumes) {
      double more = volume.fileSystem.otherFiles - fewest;
      volume.otherFiles = more > OTHER_FILES ? more : 0;
    }
  }

  /** Returns all directories, by broker and path. */
  List<Volume> volumes() {
    return List.copyOf(volumes);
  }

  List<Volume> of(int broker) {
    return volumes.stream().filter(volume -> volume.broker == broker).toList();
  }

  /** Returns the directory of a broker that is least full with another replica of this size. */
  Optional<Volume> emptiest(int broker, long size, Predicate<Volume> allowed) {
    return of(broker).stream()
        .filter(allowed)
        .min(
            Comparator.<Volume>comparingDouble(v -> size == 0 ? 0 : v.load() + size / v.capacity)
                .thenComparingInt(volume -> volume.replicas));
  }

  /** Thrown if a replica fits on none of the disks that may get it. */
  static final class NoRoomException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int broker;

    NoRoomException(int broker, String what) {
      super(what);
      this.broker = broker;
    }

    int broker() {
      return broker;
    }
  }
}
