package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.files.DirectoryMove;
import io.groundwork.agent.resource.files.Ownership;
import io.groundwork.agent.takeover.DataPlace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Brings the data directories of a stopped member to the inventory's places and to the service's
 * user, and back. A link remains where a directory was: if the former process is started again by
 * mistake, it finds the data locked, instead of joining the cluster without them.
 *
 * @param owners of the directories before the take-over, by their former path
 * @param uid of the former process
 */
public record FormerData(
    List<DataPlace> places,
    Map<String, FormerOwner> owners,
    ClosedParents parents,
    int uid,
    Reowned reowned) {
  private static final Duration LIMIT = Duration.ofHours(1);

  /** What a take-over gives to the service's user. */
  enum Reowned {
    /** What Kafka or ZooKeeper has written. */
    DATA,
    /** Everything in the directories, as version 1.1.0 did. */
    ALL
  }

  static FormerData of(NodeView node, List<DataPlace> places, int uid) throws IOException {
    Map<String, FormerOwner> owners = new TreeMap<>();
    for (DataPlace place : places) {
      PathStatus status = node.stat(place.former());
      if (status == null || !status.isDirectory()) {
        throw new IOException(
            "the process has its data in "
                + place.former()
                + (status == null
                    ? ", which no longer exists"
                    : ", which is not a directory; set its real path in the inventory"));
      }
      owners.put(place.former(), FormerOwner.of(status));
    }
    return new FormerData(places, owners, ClosedParents.of(node, places), uid, Reowned.DATA);
  }

  static FormerData read(RecordValues values) throws IOException {
    List<DataPlace> places = new ArrayList<>();
    Map<String, FormerOwner> owners = new TreeMap<>();
    for (String former : values.list("data.former")) {
      int i = places.size();
      places.add(
          new DataPlace(values.get("data.property." + i), former, values.get("data.wanted." + i)));
      owners.put(former, FormerOwner.read(values, "data.owner." + former));
    }
    return new FormerData(
        places,
        owners,
        ClosedParents.read(values),
        (int) values.number("start.uid"),
        values.number("format") == 1
            ? Reowned.ALL
            : values.constant("data.reowned", Reowned.class));
  }

  void write(RecordValues values) {
    values.putList("data.property", places.stream().map(DataPlace::property).toList());
    values.putList("data.former", places.stream().map(DataPlace::former).toList());
    values.putList("data.wanted", places.stream().map(DataPlace::wanted).toList());
    values.putMap("data.owner", owners);
    values.put("data.reowned", reowned);
    parents.write(values);
  }

  /** Checks whether the path is one of the directories, before or after its move. */
  boolean has(String path) {
    return places.stream()
        .anyMatch(place -> place.former().equals(path) || place.wanted().equals(path));
  }

  /** Checks whether the path is in one of the directories, after their moves. */
  public boolean contains(String path) {
    return places.stream().anyMatch(place -> isWithin(path, place.wanted()));
  }

  public static boolean isWithin(String path, String directory) {
    return path.equals(directory) || path.startsWith(directory + "/");
  }

  /** Returns the moves, inner directories first, without those that another move includes. */
  public List<DirectoryMove> moves() {
    List<DirectoryMove> all =
        places.stream()
            .filter(DataPlace::moves)
            .map(place -> new DirectoryMove(place.former(), place.wanted()))
            .distinct()
            .sorted(Comparator.comparingInt(move -> -move.from().length()))
            .toList();
    return all.stream()
        .filter(move -> all.stream().noneMatch(outer -> includes(outer, move)))
        .toList();
  }

  private static boolean includes(DirectoryMove outer, DirectoryMove inner) {
    return inner.from().startsWith(outer.from() + "/")
        && inner.to().equals(outer.to() + inner.from().substring(outer.from().length()));
  }

  /** Returns the directories that get another owner, by their former path. */
  public List<DataPlace> changingOwner(@Nullable Account user) {
    return places.stream()
        .filter(place -> user == null || uid != user.uid() || owner(place).uid() != user.uid())
        .toList();
  }

  public FormerOwner owner(DataPlace place) {
    return Objects.requireNonNull(owners.get(place.former()));
  }

  /** Returns the entries of a directory at its former path. */
  public DataEntries entries(NodeView node, DataPlace place) throws IOException {
    return DataEntries.of(
        node, place, place.former(), places.stream().map(DataPlace::former).toList());
  }

  /** Moves the directories, and gives them and the data in them to the service's user. */
  public void take(Node node, String user) throws IOException {
    Ownership wanted = Ownership.of(node, user, user);
    for (DirectoryMove move : moves()) {
      move.run(node);
      if (node.stat(move.from()) == null
          && node.stat(move.from().replaceFirst("/[^/]*$", "/")) != null) {
        node.link(move.from(), move.to());
      }
    }
    List<String> directories = places.stream().map(DataPlace::wanted).toList();
    for (DataPlace place : changingOwner(node.user(user))) {
      // The directory comes first, so that its owner shows whether anything in it has changed.
      DataEntries.chown(node, place.wanted(), wanted.uid(), wanted.gid());
      DataEntries.of(node, place, place.wanted(), directories)
          .chown(
              node,
              wanted.uid(),
              wanted.gid(),
              (name, status) -> DataEntries.isDataFile(name) || (uid != 0 && status.uid() == uid));
    }
    // The directories are closed before the way to them is opened.
    for (String directory : directories) {
      PathStatus status = node.stat(directory);
      if (status != null) {
        new FormerOwner(wanted.uid(), wanted.gid(), status.mode() & 0750).restore(node, directory);
      }
    }
    parents.open(node, user);
  }

  /** Checks whether any directory is not in its former place, or has another owner. */
  public boolean isTaken(NodeView node) throws IOException {
    for (DataPlace place : places) {
      PathStatus status = node.stat(place.former());
      if (status == null || !status.isDirectory() || status.uid() != owner(place).uid()) {
        return true;
      }
    }
    return false;
  }

  /** Moves the directories back, and gives them to their former owners. */
  public void giveBack(Node node) throws IOException {
    List<DirectoryMove> moves = new ArrayList<>(moves());
    Collections.reverse(moves);
    for (DirectoryMove move : moves) {
      move.back().run(node);
    }
    for (DataPlace place : places) {
      FormerOwner owner = owner(place);
      giveBack(node, place, uid == 0 ? owner.uid() : uid, owner.gid());
      owner.restore(node, place.former());
      // zkServer.sh starts nothing while any process or thread has the number in this file.
      String pidFile = place.former() + "/zookeeper_server.pid";
      node.deleteIfPresent(pidFile);
    }
    parents.restore(node);
  }

  /** Changes only what the service's user owns, who is the present owner of the directory. */
  private void giveBack(Node node, DataPlace place, int newUid, int newGid) throws IOException {
    String path = place.former();
    PathStatus directory = node.stat(path);
    if (directory == null || directory.uid() == 0 || directory.uid() == newUid) {
      return;
    }
    if (reowned == Reowned.ALL) {
      String from = "--from=" + directory.uid();
      CommandResult result =
          node.run(
              LIMIT, List.of("chown", "-R", "-P", "-h", from, newUid + ":" + newGid, "--", path));
      result.orThrow("the owner of " + path + " cannot be changed");
      return;
    }
    DataEntries entries = entries(node, place);
    entries.chown(node, newUid, newGid, (name, status) -> status.uid() == directory.uid());
    giveLogs(node, entries.logs(), directory.uid(), newUid, newGid);
  }

  private static void giveLogs(Node node, List<String> logs, int from, int newUid, int newGid)
      throws IOException {
    for (String log : logs) {
      PathStatus status = node.stat(log);
      if (status != null && status.isFile() && status.uid() == from) {
        node.chown(log, newUid, newGid);
      }
    }
  }

  /**
   * Lets another former process of the same user write its text logs among the data again, while
   * the service still runs on them. Java does not start if it cannot write its GC log.
   */
  public void shareTextLogs(Node node, int otherUid, int otherGid) throws IOException {
    for (DataPlace place : places) {
      String path = place.wanted();
      PathStatus status = node.stat(path);
      if (otherUid == 0
          || owner(place).uid() != otherUid
          || status == null
          || !status.isDirectory()
          || status.uid() == otherUid) {
        continue;
      }
      List<String> logs =
          DataEntries.children(node, path).stream().filter(DataEntries::isLog).toList();
      giveLogs(node, logs, status.uid(), otherUid, otherGid);
      if (!logs.isEmpty()) {
        new FormerOwner(status.uid(), otherGid, status.mode() | 0070).restore(node, path);
      }
    }
  }
}
