package io.groundwork.controller.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests report pages in a real browser. */
@ExtendWith(HeadlessBrowser.class)
class RunPageBrowserTest {
  @TempDir private Path work;

  private HeadlessBrowser.RenderedPage open(RunLogBuilder logs)
      throws IOException, InterruptedException {
    Path page = work.resolve("page.html");
    Files.writeString(page, RunPage.render(logs.in(work), List.of()));
    return HeadlessBrowser.open(page, work);
  }

  @Test
  void theBrowserReportsBlockedRequests() throws IOException, InterruptedException {
    Path page = work.resolve("page.html");
    Files.writeString(
        page,
        "<!doctype html><meta http-equiv='Content-Security-Policy' content=\"default-src 'none'\">"
            + "<img src='http://127.0.0.1:9/x.png'>");
    assertThat(HeadlessBrowser.open(page, work).console())
        .as("otherwise the other tests prove nothing")
        .anyMatch(line -> line.contains("127.0.0.1:9"));
  }

  @Test
  void aPageWithFortyHostsHasNoErrors() throws IOException, InterruptedException {
    RunLogBuilder logs = new RunLogBuilder();
    for (int i = 1; i <= 40; i++) {
      String host = "broker-with-a-long-name-in-a-far-away-data-centre-" + i;
      logs.host(host)
          .spent(900, host, "connect", "connecting", 800)
          .spent(4000 + i * 20, host, "transfer", "kafka.tgz", 3000)
          .spent(5000 + i * 20, host, "settle", "Start", 1000);
    }
    HeadlessBrowser.RenderedPage seen = open(logs.summary(7000, 0));
    assertThat(seen.console()).isEmpty();
    assertThat(seen.dom()).contains("class=\"plot dense\"");
    assertThat(seen.dom().split("class=\"band item\"", -1)).hasSize(41);
  }

  @Test
  void hostileTextIsNeitherRunNorLoaded() throws IOException, InterruptedException {
    String hostile =
        "</script></style><script>document.title=1</script><img src=http://127.0.0.1:9/x.png"
            + " onerror=document.title=2><svg onload=document.title=3>\\\" autofocus onfocus=x";
    RunLogBuilder logs = new RunLogBuilder().host(hostile).changed(10, hostile, hostile, 5, "");
    logs.spent(20, hostile, "settle", "Start", 10)
        .add(
            30,
            "diagnosis",
            "'host':'" + hostile + "','unit':'" + hostile + "','text':'" + hostile + "'")
        .add(31, "novelty", "'" + hostile + "':'" + hostile + "'");
    HeadlessBrowser.RenderedPage seen = open(logs.summary(40, 3));
    assertThat(seen.console()).isEmpty();
    assertThat(seen.dom())
        .contains("<title>install of lab · ")
        .contains("&lt;img src=http://127.0.0.1:9/x.png")
        .doesNotContain("<img", "<svg", "<script>document");
  }
}
