package io.groundwork.agent.download;

import io.groundwork.agent.resource.archive.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;

/**
 * One attempt to download a file. Resumes an earlier attempt if the server confirms that the file
 * has not changed; otherwise it starts from the beginning.
 */
public final class ResumableDownload {
  private static final int BUFFER = 1 << 17;
  private final HttpRequests requests;
  private final ArchiveUrl source;
  private final Path part;
  private final Path validator;
  private final String algorithm;
  private final MessageDigest digest;
  private final String name;
  private final DownloadListener downloadListener;

  /**
   * @param algorithm sha256 or sha512
   */
  public ResumableDownload(
      HttpRequests requests,
      ArchiveUrl source,
      Path part,
      String algorithm,
      DownloadListener downloadListener) {
    this.requests = requests;
    this.source = source;
    this.part = part;
    this.validator = part.resolveSibling("part.validator");
    this.algorithm = algorithm;
    this.digest = Digests.start(algorithm);
    this.name = source.name();
    this.downloadListener = downloadListener;
  }

  /**
   * Downloads the complete file to the path of the partial one.
   *
   * @param expected its digest, in lower-case hex
   * @throws WrongDigestException if it has another one; the file is deleted
   * @throws IOException if the download was interrupted; the next attempt can resume it
   */
  public void run(String expected) throws IOException {
    String same = Files.exists(validator) ? Files.readString(validator) : "";
    long existingBytes = same.isEmpty() || !Files.exists(part) ? 0 : Files.size(part);
    Map<String, String> rest = Map.of("Range", "bytes=" + existingBytes + "-", "If-Range", same);
    HttpURLConnection http = requests.get(source, existingBytes > 0 ? rest : Map.of());
    int status = HttpRequests.status(http);
    if (status == HttpURLConnection.HTTP_PARTIAL && starts(http, existingBytes)) {
      digestPart();
    } else if (status == HttpURLConnection.HTTP_OK) {
      begin(http);
      existingBytes = 0;
    } else {
      Files.deleteIfExists(part);
      throw new IOException("the server responded with an unexpected status: " + status);
    }
    copy(http, existingBytes);
    Files.deleteIfExists(validator);
    String seen = HexFormat.of().formatHex(digest.digest());
    if (!seen.equals(expected)) {
      Files.delete(part);
      throw new WrongDigestException(algorithm, expected, seen);
    }
  }

  private static boolean starts(HttpURLConnection http, long at) {
    String range = http.getHeaderField("Content-Range");
    return at > 0 && range != null && range.startsWith("bytes " + at + "-");
  }

  /**
   * Starts a new download and stores its validator. Weak ETags are not used, because they do not
   * guarantee identical bytes.
   */
  private void begin(HttpURLConnection http) throws IOException {
    Files.deleteIfExists(part);
    String tag = http.getHeaderField("ETag");
    String same = tag == null || tag.startsWith("W/") ? http.getHeaderField("Last-Modified") : tag;
    Files.writeString(validator, same == null ? "" : same, StandardCharsets.ISO_8859_1);
  }

  private void digestPart() throws IOException {
    byte[] buffer = new byte[BUFFER];
    try (InputStream in = Files.newInputStream(part)) {
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        digest.update(buffer, 0, n);
      }
    }
  }

  private void copy(HttpURLConnection http, long existingBytes) throws IOException {
    long promised = http.getContentLengthLong();
    long totalBytes = promised < 0 ? -1 : existingBytes + promised;
    long receivedBytes = existingBytes;
    byte[] buffer = new byte[BUFFER];
    try (InputStream in = http.getInputStream();
        OutputStream out =
            Files.newOutputStream(part, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        out.write(buffer, 0, n);
        digest.update(buffer, 0, n);
        receivedBytes += n;
        downloadListener.onProgress(name, receivedBytes, totalBytes);
      }
    } catch (IOException e) {
      // Java 17 ends such a stream without an error.
      if (totalBytes < 0 || !"Premature EOF".equals(e.getMessage())) {
        throw e;
      }
    }
    if (totalBytes < 0) {
      downloadListener.onProgress(name, receivedBytes, receivedBytes);
    } else if (receivedBytes != totalBytes) {
      throw new IOException(
          "the connection was closed after " + receivedBytes + " of " + totalBytes + " bytes");
    }
  }
}
