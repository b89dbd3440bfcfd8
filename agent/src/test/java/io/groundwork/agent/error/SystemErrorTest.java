package io.groundwork.agent.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

class SystemErrorTest {
  @Test
  void aRefusalInGermanIsNotTakenForSilence() {
    assertThat(SystemError.of(new ConnectException("Verbindungsaufbau abgelehnt")))
        .isEqualTo(SystemError.REFUSED);
  }

  @Test
  void onlyErrorsThatAMachineCausesByBeingOffAreSilence() {
    assertThat(
            SystemError.of(new NoRouteToHostException("Keine Route zum Zielrechner")).isSilence())
        .isTrue();
    assertThat(SystemError.of(new ConnectException("Connection timed out")).isSilence()).isTrue();
    assertThat(SystemError.of(new SocketException("Network is unreachable")).isSilence()).isFalse();
  }

  @Test
  void theErrorOfAFileIsFoundBehindItsPath() {
    assertThat(SystemError.of(new FileSystemException("/data", null, "Input/output error")))
        .isEqualTo(SystemError.INPUT_OUTPUT);
  }
}
