package io.groundwork.agent.facts;

import io.groundwork.agent.node.ClosedDirectory;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a user can read a file, judged by the modes on the way to it. The user need not exist
 * yet, and the content of the file is not read.
 *
 * @param isPossible whether the user can read it as a member of the groups
 * @param groups ids of the further groups that this needs; never root's
 */
public record ReadAccess(boolean isPossible, List<Integer> groups) {
  private static final String REQUEST = "readable by ";
  private static final String DENIED = "denied";
  private static final int READ = 4;
  private static final int ENTER = 1;

  /** Returns the evidence that asks for it. */
  public static String evidence(String user, String path) {
    return REQUEST + user + " " + path;
  }

  /** Returns the answer in the facts; null if the path leads to no file. */
  public static @Nullable ReadAccess of(Facts facts, String user, String path) {
    Facts.FileFact fact = facts.files().get(evidence(user, path));
    if (fact == null) {
      return null;
    }
    return fact.content().equals(DENIED)
        ? new ReadAccess(false, List.of())
        : new ReadAccess(
            true,
            Stream.of(fact.content().split(" ", -1))
                .filter(word -> word.matches("[1-9][0-9]{0,8}"))
                .map(Integer::valueOf)
                .toList());
  }

  /** Returns the files that exist among those for which it was asked. */
  public static List<String> files(Facts facts) {
    return facts.files().keySet().stream()
        .filter(ReadAccess::isRequest)
        .map(request -> request.substring(request.indexOf('/')))
        .distinct()
        .sorted()
        .toList();
  }

  static boolean isRequest(String evidence) {
    return evidence.startsWith(REQUEST);
  }

  /** Answers a request on the node; null if its path leads to no file. */
  static Facts.@Nullable FileFact answer(String request, Path root, NodeView view)
      throws IOException {
    String[] userAndPath = request.substring(REQUEST.length()).split(" ", 2);
    Path given = Path.of(userAndPath[1]);
    Path file = root.resolve(userAndPath[1].substring(1));
    if (!Files.isRegularFile(file)) {
      return null;
    }
    Path real = Path.of("/").resolve(root.toRealPath().relativize(file.toRealPath()));
    Account user = view.user(userAndPath[0]);
    Path configuration = Path.of("/etc", userAndPath[0]);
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
    String content =
        isPossible ? groups.stream().map(String::valueOf).collect(Collectors.joining(" ")) : DENIED;
    return new Facts.FileFact("file", 0, 0, "", content, List.of(), false);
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
