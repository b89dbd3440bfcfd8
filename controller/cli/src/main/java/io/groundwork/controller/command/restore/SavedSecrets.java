package io.groundwork.controller.command.restore;

import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.Backup.LocalFile;
import io.groundwork.controller.local.SecretsInGit;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the secrets among the files of a backup, which does not mark them. */
record SavedSecrets(Backup.Folder saved) {
  private static final Pattern NAME = Pattern.compile("(?i)\\.(key|password|keytab|p12|pfx|jks)$");
  private static final Pattern CONTENT =
      Pattern.compile(
          "PRIVATE KEY-----|\\A\\x05\\x02|(?m)^kind: (Secret|EncryptionConfiguration)$"
              + "|^(sasl\\.jaas\\.config|[\\w.]*password) *=(?! *\\$\\{)");
  private static final Pattern INSERTED = Pattern.compile("\\$\\{file:(?:[^}\\n]*/)?([^}/\\n]+)}");

  /**
   * Returns the paths of keys, keytabs, clients' passwords, and the files that an inventory
   * inserts.
   */
  List<Path> paths() {
    Set<String> inserted =
        saved.files().stream()
            .flatMap(file -> INSERTED.matcher(text(file)).results())
            .map(each -> each.group(1))
            .collect(Collectors.toSet());
    return saved.files().stream()
        .filter(file ->
            NAME.matcher(file.name()).find()
                || CONTENT.matcher(text(file)).find()
                || inserted.contains(String.valueOf(Path.of(file.name()).getFileName())))
        .map(file -> Path.of(file.name()))
        .toList();
  }

  /** Returns the subfolders with secrets, unless they have an inventory or their own .gitignore. */
  List<Path> folders() {
    return paths().stream()
        .flatMap(file -> Stream.ofNullable(file.getParent()))
        .distinct()
        .filter(folder ->
            saved.files().stream()
                .map(LocalFile::name)
                .noneMatch(name ->
                    name.equals(folder + "/" + SecretsInGit.IGNORE_FILE)
                        || (Path.of(name).startsWith(folder) && name.matches(".*\\.ya?ml"))))
        .sorted()
        .toList();
  }

  private static String text(LocalFile file) {
    return new String(file.content(), StandardCharsets.UTF_8);
  }
}
