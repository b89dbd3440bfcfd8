package io.groundwork.agent.download;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

class HttpErrorsTest {

  @Test
  void errorsAreDescribedWithoutClassNames() {
    assertThat(HttpErrors.HERE.of(new UnknownHostException("archive.example.net")))
        .isEqualTo("the name archive.example.net cannot be resolved on this machine");
    assertThat(HttpErrors.HERE.of(new ConnectException("Connection refused")))
        .isEqualTo("the connection failed: Connection refused");
    assertThat(
            HttpErrors.HERE.of(
                new FileSystemException("/cache/part", null, "No space left on device")))
        .isEqualTo("cannot write to /cache/part: No space left on device");
    assertThat(HttpErrors.HERE.of(new IOException("closed after 3 of 5 bytes")))
        .isEqualTo("the download failed: closed after 3 of 5 bytes");
  }

  @Test
  void aTimeoutIsRetriedButAnInterruptionIsNot() {
    assertThat(DownloadRetries.mayPass(new SocketTimeoutException("Read timed out"))).isTrue();
    assertThat(DownloadRetries.mayPass(new InterruptedIOException())).isFalse();
  }
}
