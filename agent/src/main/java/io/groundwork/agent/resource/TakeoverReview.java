package io.groundwork.agent.resource;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.DirectoryMove;
import io.groundwork.agent.resource.takeover.DataOwner;
import io.groundwork.agent.resource.takeover.FormerData;
import io.groundwork.agent.resource.takeover.FormerNames;
import io.groundwork.agent.resource.takeover.FormerStarters;
import io.groundwork.agent.resource.takeover.SharedDataCheck;
import io.groundwork.agent.resource.takeover.TakeoverRecord;
import io.groundwork.agent.takeover.DataPlace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Says what a take-over will do, and refuses one that could not be completed or handed back. */
final class TakeoverReview {
  private final NodeView node;
  private final Takeover takeover;
  private final TakeoverRecord record;

  TakeoverReview(NodeView node, Takeover takeover, TakeoverRecord record) {
    this.node = node;
    this.takeover = takeover;
    this.record = record;
  }

  /**
   * Returns the changes to a process that nothing has been done to.
   *
   * @param all the former processes on the node
   */
  Drift drift(FormerProcess process, List<FormerProcess> all) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    drift.add(running(process));
    for (FormerStarter starter : process.starters()) {
      if (starter instanceof FormerStarter.SupervisorProgram program) {
        drift.add(
            new Difference("starter", starter.description(), effect(program))
                .comparedBy(
                    program.id(), program.file(), program.stopSeconds(), program.isAlone()));
      } else if (starter instanceof FormerStarter.SystemdUnit unit) {
        drift.add(FormerStarters.disabled(unit.description(), unit.name()));
      } else if (starter instanceof FormerStarter.InitScript script) {
        drift.add(FormerStarters.disabled(script.description(), script.path()));
      } else if (starter instanceof FormerStarter.Line line) {
        drift.add(FormerStarters.disabled(line.description(), line.file() + ":" + line.number()));
      }
    }
    FormerStarter.SystemdUnit unit = process.unit();
    if (unit != null && !unit.ownSettings().isEmpty()) {
      drift.add(
          new Difference(
              "settings",
              String.join(", ", unit.ownSettings()) + " of " + unit.description(),
              "left out; add what you need in a drop-in after the take-over",
              Difference.Kind.REMARK));
    }
    for (DirectoryMove move : record.data().moves()) {
      requireMovable(move, process);
      drift.add(
          Difference.described("place", "the data in %s", "moved to %2$s", move.from(), move.to()));
    }
    Account user = node.user(takeover.user());
    Set<String> named = new HashSet<>();
    for (DataPlace place : record.data().places()) {
      new SharedDataCheck(node, record.data(), user, process, all).require(place);
    }
    for (DataPlace place : record.data().changingOwner(user)) {
      if (named.add(place.former())) {
        String owner = DataOwner.name(node, record.data().owner(place).uid());
        drift.add(
            Difference.described(
                "owner", "%s of %s", "given to user %3$s", place.former(), owner, takeover.user()));
        List<String> others = record.data().entries(node, place).others();
        if (!others.isEmpty()) {
          drift.add(
              Difference.described(
                  "others",
                  "%s",
                  "left to their owners, in a directory that only root and user %2$s can enter",
                  names(others, place.former()),
                  takeover.user()));
        }
      }
    }
    for (String parent : record.data().parents().closedTo(user).keySet()) {
      drift.add(
          Difference.described(
              "access",
              "%s, closed to user %s",
              "opened for passing through (o+x)",
              parent,
              takeover.user()));
    }
    Map<String, List<String>> exposed = new TreeMap<>();
    for (String path : ExposureSearch.find(node, takeover, record).keySet()) {
      String directory = path.substring(0, path.lastIndexOf('/'));
      exposed.computeIfAbsent(directory, key -> new ArrayList<>()).add(path);
    }
    exposed.forEach((directory, paths) ->
        drift.add(
            Difference.described(
                "mode",
                "%s",
                "closed to the users whom only a directory above has kept out",
                names(paths, directory))));
    FormerNames names = FormerNames.NONE.withDirectories(node, takeover.directories());
    for (String path : names.with(node, takeover.paths(node, record)).setAside()) {
      if (names.setAside().stream().noneMatch(link -> path.startsWith(link + "/"))) {
        drift.add(
            Difference.described("name", "%s", "renamed to %2$s", path, path + FormerNames.ASIDE));
      }
    }
    return drift.drift();
  }

  /** Has no pid, so that the plan shows the same change on several hosts once. */
  static Difference running(FormerProcess process) {
    return Difference.described(
        Takeover.PROCESS, "the former process of user %s", "stopped", process.invocation().user());
  }

  private static String effect(FormerStarter.SupervisorProgram program) {
    return "stopped through Supervisor, which kills it after "
        + program.stopSeconds()
        + " s, and "
        + (program.isAlone()
            ? "disabled"
            : "set to autostart=false; 'supervisorctl start all' would still start it");
  }

  private static String names(List<String> paths, String directory) {
    return ClusterFilesDeleted.some(
            paths.stream().map(path -> path.substring(directory.length() + 1)).toList())
        + " in "
        + directory;
  }

  private void requireMovable(DirectoryMove move, FormerProcess process) throws IOException {
    String refusal = "the data in " + move.from() + " cannot move to " + move.to() + ": ";
    String advice = "; set another directory in the inventory";
    PathStatus target = node.stat(move.to());
    if (target != null && (!target.isDirectory() || !node.list(move.to()).isEmpty())) {
      throw new IOException(refusal + "that is not an empty directory" + advice);
    }
    for (String path : List.of(move.from(), move.to())) {
      if (Directory.isMount(node, path)) {
        throw new IOException(refusal + path + " is a mount point" + advice);
      }
    }
    for (DataPlace place : record.data().places()) {
      if (FormerData.isWithin(place.wanted(), move.from())) {
        throw new IOException(refusal + place.wanted() + " is inside it" + advice);
      }
    }
    if (FormerData.isWithin(process.configuration().realPath(), move.from())
        || process.software().jars().stream()
            .anyMatch(jar -> FormerData.isWithin(jar, move.from()))) {
      throw new IOException(
          refusal + "it also holds the former installation; keep its path in the inventory");
    }
  }
}
