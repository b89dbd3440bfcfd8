package io.groundwork.probe.zookeeper;

import io.groundwork.agent.data.TransactionLog;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Reads the data of a ZooKeeper member as its server does: the newest valid snapshot, and then the
 * transactions up to the first one that is missing or invalid. The server's own classes need
 * libraries that the probe does not have.
 */
public final class ZkDataFiles {
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.([0-9a-f]{1,15})(\\..+)?");
  private static final int SNAPSHOT_MAGIC = 0x5a4b534e;

  private final Path data;
  private final Path logs;
  private final StoredZnodes znodes;
  private final Map<String, Long> files = new TreeMap<>();
  private long zxid = -1;

  private ZkDataFiles(RecoveryQuery.ZooKeeperData query) {
    this.data = Path.of(query.dataDirectory(), "version-2");
    this.logs = Path.of(query.logDirectory(), "version-2");
    this.znodes = new StoredZnodes(query.chroot());
  }

  public static MetadataCopy read(RecoveryQuery.ZooKeeperData query) throws UnansweredException {
    try {
      return new ZkDataFiles(query).read();
    } catch (IOException e) {
      throw new UnansweredException(
          query.dataDirectory() + " cannot be read: " + ClientErrors.describe(e), false);
    }
  }

  private MetadataCopy read() throws IOException {
    int current = epoch("currentEpoch");
    int known = Math.max(current, epoch("acceptedEpoch"));
    NavigableMap<Long, Path> snapshots = byZxid(data, SNAPSHOT);
    for (Map.Entry<Long, Path> each : snapshots.descendingMap().entrySet()) {
      if (readSnapshot(each.getValue())) {
        zxid = each.getKey();
        files.put(each.getValue().toString(), Files.size(each.getValue()));
        break;
      }
    }
    if (zxid < 0) {
      return MetadataCopy.unusable(
          known, data + (Files.exists(data) ? " has no valid snapshot" : " is gone"));
    }
    NavigableMap<Long, Path> all = byZxid(logs, TransactionLog.NAME);
    for (Path log : all.tailMap(Objects.requireNonNullElse(all.floorKey(zxid), 0L)).values()) {
      if (!readLog(log)) {
        break;
      }
    }
    int epoch = Math.max(current, (int) (zxid >> 32));
    return new MetadataCopy(
        new LogEnd(epoch, zxid),
        Math.max(known, epoch),
        files,
        Map.of(),
        List.of(),
        znodes.state(),
        null);
  }

  /** Returns 0 if the file is missing or damaged. */
  private int epoch(String name) throws IOException {
    Path file = data.resolve(name);
    String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    return text.strip().matches("[0-9]{1,9}") ? Integer.parseInt(text.strip()) : 0;
  }

  private static NavigableMap<Long, Path> byZxid(Path directory, Pattern kind) throws IOException {
    NavigableMap<Long, Path> found = new TreeMap<>();
    if (!Files.notExists(directory)) {
      try (Stream<Path> all = Files.list(directory)) {
        for (Path each : all.toList()) {
          Matcher name = kind.matcher(each.getFileName().toString());
          if (name.matches()) {
            found.put(Long.parseLong(name.group(1), 16), each);
          }
        }
      }
    }
    return found;
  }

  /** Returns whether the snapshot is whole. */
  private boolean readSnapshot(Path file) throws IOException {

    znodes.clear();
    try (InputStream raw = Files.newInputStream(file)) {
      InputStream plain = decompressed(file.toString(), raw);
      var checked = new CheckedInputStream(new BufferedInputStream(plain), new Adler32());
      BinaryInputArchive in = archive(checked);
      FileHeader header = new FileHeader();
      header.deserialize(in, "");
      if (header.getMagic() != SNAPSHOT_MAGIC) {
        return false;
      }
      skipSessionsAndAcls(in);
      for (String path = in.readString(""); !"/".equals(path); path = in.readString("")) {
        znodes.put(String.valueOf(path), in.readBuffer(""));
        long unusedAcl = in.readLong("");
        new StatPersisted().deserialize(in, "");
      }
      long expected = checked.getChecksum().getValue();
      return in.readLong("") == expected;
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      return false; // The archive reports a wrong length without a type of its own.
    }
  }

  private static InputStream decompressed(String name, InputStream raw) throws IOException {
    if (name.endsWith(".snappy")) {
      return new SnappyStream(raw);
    }
    return name.endsWith(".gz") ? new GZIPInputStream(raw) : raw;
  }

  private static void skipSessionsAndAcls(BinaryInputArchive in) throws IOException {
    for (int left = in.readInt(""); left > 0; left--) {
      long unusedSession = in.readLong("");
      int unusedTimeout = in.readInt("");
    }
    for (int left = in.readInt(""); left > 0; left--) {
      long unusedKey = in.readLong("");
      for (int entries = in.readInt(""); entries > 0; entries--) {
        new ACL().deserialize(in, "");
      }
    }
  }

  /** Applies the valid transactions of a log, and returns whether the next log may continue it. */
  private boolean readLog(Path file) throws IOException {
    try (var stream = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      TransactionLog.Visitor visitor =
          (transaction, position) -> {
            boolean follows = apply(transaction);
            if (follows) {
              files.put(file.toString(), position);
            }
            return follows;
          };
      return TransactionLog.read(stream, visitor) == TransactionLog.End.LAST_TRANSACTION;
    } catch (EOFException e) {
      return true;
    }
  }

  /** Returns false if transactions are missing before this one. */
  private boolean apply(byte[] transaction) throws IOException {
    BinaryInputArchive in = archive(new ByteArrayInputStream(transaction));
    TxnHeader header = new TxnHeader();
    header.deserialize(in, "");
    long next = header.getZxid();
    if (next <= zxid) {
      return true;
    }
    if (next != zxid + 1 && (int) next > 1) {
      return false;
    }
    zxid = next;
    znodes.apply(header.getType(), in);
    return true;
  }

  static BinaryInputArchive archive(InputStream in) {
    return new BinaryInputArchive(new DataInputStream(in), TransactionLog.LONGEST_RECORD, 0);
  }
}
