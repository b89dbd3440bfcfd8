package io.groundwork.controller.docs;

import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the tables of the checks from their constants, and compares the page with them. */
class ChecksPageTest {
  private static final Path PAGE = Path.of("docs/reference/check.md");
  private static final String BEGIN =
      "<!-- From here on, generated from the checklists by ChecksPageTest. Do not edit. -->\n";
  private static final Pattern TARGET = Pattern.compile("]\\(([^)]+)\\)");

  @Test
  void theTablesAreCurrent() throws IOException {
    String present = Page.read(PAGE.toString()).text();
    StringBuilder page = new StringBuilder(present.split(Pattern.quote(BEGIN), 2)[0]).append(BEGIN);
    for (Checklist list : Checklist.all()) {
      page.append("\n### ").append(list.title()).append("\n\n");
      page.append("| Check | Error or warning if | Reported by | `accept` |\n|---|---|---|---|\n");
      list.checks().forEach(check -> page.append(row(check)));
    }

    GoldenFile.expect(Page.ROOT.resolve(PAGE), page.toString(), ChecksPageTest.class);
  }

  private static String row(Check check) {
    String finds =
        TARGET
            .matcher(check.finds())
            .replaceAll(link ->
                Matcher.quoteReplacement(
                    "](" + PAGE.getParent().relativize(Path.of(link.group(1))) + ")"));
    return "| `%s` | %s | %s | %s |\n"
        .formatted(check.id(), finds, check.reportedBy(), check.isAcceptable() ? "yes" : "no");
  }
}
