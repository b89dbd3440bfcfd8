package io.groundwork.agent.node;

import io.groundwork.agent.node.NodeView.TreeFile;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Lists the files of a tree from the results of lstat. */
final class TreeFiles {
  private TreeFiles() {}

  /** Returns everything except directories, sorted by name. */
  static List<TreeFile> of(Path tree) throws IOException {
    List<TreeFile> files = new ArrayList<>();
    Files.walkFileTree(
        tree,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            FileTime changed =
                (FileTime) Files.getAttribute(file, "unix:ctime", LinkOption.NOFOLLOW_LINKS);
            files.add(
                new TreeFile(
                    tree.relativize(file).toString(),
                    attributes.size(),
                    attributes.lastModifiedTime().toMillis(),
                    changed.toMillis()));
            return FileVisitResult.CONTINUE;
          }
        });
    files.sort(Comparator.comparing(TreeFile::name));
    return files;
  }
}
