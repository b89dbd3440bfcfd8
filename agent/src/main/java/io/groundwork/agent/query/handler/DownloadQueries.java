package io.groundwork.agent.query.handler;

import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.download.HttpErrors;
import io.groundwork.agent.download.WrongDigestException;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ArchiveAnswer;
import io.groundwork.agent.query.DownloadQuery;
import java.io.IOException;

/** Answers the queries about archives that the host downloads itself. */
public record DownloadQueries(HostDownloader downloader) {

  /** Returns the answer; a {@link Answer.Failure} if the host cannot download. */
  public Answer answer(DownloadQuery<?> query) {
    try {
      if (query instanceof DownloadQuery.FirstByte trial) {
        downloader.tryFirstByte(trial.source(), trial.proxy(), trial.size());
        return new Answer.Text("");
      }
      if (query instanceof DownloadQuery.SmallFile file) {
        return new Answer.Text(downloader.text(file.source(), file.proxy(), file.longest()));
      }
      DownloadQuery.Read read = (DownloadQuery.Read) query;
      HostDownloader.Contents contents = downloader.read(read.download(), read.content());
      return new ArchiveAnswer.Verified(contents.size(), contents.info());
    } catch (WrongDigestException e) {
      return new ArchiveAnswer.OtherDigest(e.seen());
    } catch (HostDownloader.DamagedArchiveException e) {
      return new ArchiveAnswer.Damaged(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return new Answer.Failure(HttpErrors.HOST.of(e), false);
    }
  }
}
