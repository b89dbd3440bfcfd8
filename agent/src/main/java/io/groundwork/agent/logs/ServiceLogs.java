package io.groundwork.agent.logs;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LogPage;
import java.io.IOException;
import java.io.InputStream;
import java.time.ZoneId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Answers the queries for pages of logs. */
public final class ServiceLogs {
  private ServiceLogs() {}

  public static Answer answer(LogPage.Query query) {
    try {
      return query.source() instanceof LogPage.Journal journal
          ? read(journal, query)
          : new LogFileReader((LogPage.File) query.source(), query, ZoneId.systemDefault()).read();
    } catch (IOException e) {
      return new Answer.Failure(ErrorMessages.describe(e), false);
    }
  }

  private static Answer read(LogPage.Journal journal, LogPage.Query query) throws IOException {
    JournalReader reader = new JournalReader(journal, query);
    Process process = SystemCommands.start(reader.command());
    CompletableFuture<Process> end =
        process.onExit().orTimeout(query.timeoutMillis(), TimeUnit.MILLISECONDS);
    var unused = end.whenComplete((ended, late) -> process.toHandle().destroyForcibly());
    try (InputStream out = process.getInputStream()) {
      LogPage page = reader.read(out);
      if (!page.isLast() || process.waitFor() == 0) {
        return page;
      }
      String why =
          end.isCompletedExceptionally()
              ? "no answer within " + query.timeoutMillis() / 1000 + " s"
              : "exit code " + process.exitValue() + " " + reader.complaint();
      return new Answer.Failure("journalctl failed: " + why.strip(), false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.Failure("interrupted", false);
    } finally {
      process.destroyForcibly();
    }
  }
}
