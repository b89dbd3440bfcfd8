package io.groundwork.agent.facts;

import io.groundwork.agent.node.ClosedDirectory;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Whether a user can read a file, judged by the modes on the way to it. The user need not exist
 * yet, and the content of the file is not read.
 *
 * @param isPossible whether the user can read it as a member of the groups
 * @param groups ids of the further groups that this needs; never root's
 */
public record ReadAccess(boolean isPossible, List<Integer> groups) implements Fact {
  private static final int READ = 4;
  private static final int ENTER = 1;

  /** Returns the answer in the facts; null if the path leads to no file. */
  public static @Nullable ReadAccess of(Facts facts, String user, String path) {
    return facts.find(new FactRequest.UserAccess(user, path)).orElse(null);
  }

  /** Returns the files that exist among those for which it was asked. */
  public static List<String> files(Facts facts) {
    return facts.answers().keySet().stream()
        .filter(request -> facts.answer(request) instanceof ReadAccess)
        .map(request -> ((FactRequest.UserAccess) request).path())
        .distinct()
        .sorted()
        .toList();
  }

  /** Answers {@link FactRequest.UserAccess}. */
  static FactAnswer read(String name, String location, Path root, NodeView view)
      throws IOException {
    Path given = Path.of(location);
    Path file = root.resolve(location.substring(1));
    if (!Files.isRegularFile(file)) {
      return new FactAnswer.Absent();
    }
    Path real = Path.of("/").resolve(root.toRealPath().relativize(file.toRealPath()));
    Account user = view.user(name);
    Path configuration = Path.of("/etc", name);
    Set<Integer> groups = new TreeSet<>();
    boolean isPossible = permits(afterTakeover(view, real, configuration), READ, user, groups);
    for (Path path : List.of(given, real)) {
      for (Path above = path.getParent(); above != null; above = above.getParent()) {
        // Groundwork opens the directory with the service's configuration to everybody.
        if (above.getNameCount() > 0 && !above.equals(configuration)) {
          isPossible &= permits(afterTakeover(view, above, configuration), ENTER, user, groups);
        }
      }
    }
    return new ReadAccess(isPossible, isPossible ? List.copyOf(groups) : List.of());
  }

  /** Answers {@link FactRequest.ClosedAncestors}. */
  static List<String> closedAncestors(String name, String path, NodeView view) throws IOException {
    Account user = view.user(name);
    List<String> closed = new ArrayList<>();
    for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
      PathStatus status = view.stat(path.substring(0, end));
      Set<Integer> groups = new TreeSet<>();
      if (status != null && (!permits(status, ENTER, user, groups) || !groups.isEmpty())) {
        closed.add(path.substring(0, end));
      }
    }
    return closed;
  }

  /** A take-over closes the entries of the configuration's directory before it opens that. */
  private static @Nullable PathStatus afterTakeover(NodeView view, Path path, Path configuration)
      throws IOException {
    PathStatus status = view.stat(path.toString());
    PathStatus parent =
        configuration.equals(path.getParent()) ? view.stat(configuration.toString()) : null;
    ClosedDirectory closed =
        parent == null ? null : ClosedDirectory.of(parent.uid(), parent.gid(), parent.mode());
    return status == null || closed == null ? status : closed.protect(status);
  }

  private static boolean permits(
      @Nullable PathStatus status, int right, @Nullable Account user, Set<Integer> groups) {
    if (status == null) {
      return false;
    }
    if (user != null && status.uid() == user.uid()) {
      return (status.mode() & (right << 6)) != 0;
    }
    boolean groupMay = (status.mode() & (right << 3)) != 0;
    if (user != null && status.gid() == user.gid()) {
      return groupMay;
    }
    if ((status.mode() & right) != 0) {
      return true;
    }
    groups.add(status.gid());
    return groupMay && status.gid() != 0;
  }
}
