package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a reader can reach every page, and that links lead somewhere. */
class PagesTest {
  static List<Page> pages() throws IOException {
    try (Stream<Path> docs = Files.list(Page.ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of(
                  "README.md",
                  "CHANGELOG.md",
                  "CONTRIBUTING.md",
                  "SECURITY.md",
                  "bench/README.md",
                  "vagrant/README.md"),
              docs.map(file -> "docs/" + file.getFileName()).filter(name -> name.endsWith(".md")))
          .map(Page::read)
          .toList();
    }
  }

  @Test
  void theReadmeListsEveryPage() throws IOException {
    List<String> listed = links(Page.read("README.md").section("Documentation"));
    assertThat(pages().stream().map(Page::name))
        .as("pages to add to the table below 'Documentation' in README.md")
        .filteredOn(name -> !name.equals("README.md") && !listed.contains(name))
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyLinkLeadsToAFileAndAHeadingThatExist(Page page) {
    assertThat(links(page).stream().filter(link -> !link.startsWith("https://")))
        .as("broken links in %s", page)
        .filteredOn(link -> !exists(page, link))
        .isEmpty();
  }

  @Test
  void messagesNameOnlyPagesThatExist() {
    Page readme = Page.read("README.md");
    assertThat(SourceFiles.ofControllerAnd("inventory", "agent").values())
        .as("pages that the program's sources name")
        .flatMap(source -> Page.matches("(docs/[\\w-]+\\.md(?:#[\\w-]+)?)", source))
        .isNotEmpty()
        .allMatch(link -> exists(readme, link.toString()));
  }

  private static List<String> links(Page page) {
    return Page.matches("]\\(([^)\\s]+)\\)", page.prose());
  }

  private static boolean exists(Page from, String link) {
    String[] parts = link.split("#", 2);
    Path own = Page.ROOT.resolve(from.name());
    Path target = parts[0].isEmpty() ? own : own.resolveSibling(parts[0]);
    return Files.exists(target)
        && (parts.length == 1 || anchors(Page.read(target.toString())).contains(parts[1]));
  }

  private static List<String> anchors(Page page) {
    return Stream.concat(
            Page.matches("<a id=\"([\\w-]+)\">", page.prose()).stream(),
            Page.matches("(?m)^#+ (.*)$", page.prose()).stream()
                .map(
                    title ->
                        title
                            .toLowerCase(Locale.ROOT)
                            .replaceAll("[^\\w -]", "")
                            .replace(' ', '-')))
        .toList();
  }
}
