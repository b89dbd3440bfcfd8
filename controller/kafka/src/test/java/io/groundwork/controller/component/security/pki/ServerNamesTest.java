package io.groundwork.controller.component.security.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.CompanyAuthority;
import io.groundwork.controller.fixture.CompanyAuthority.Days;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerNamesTest {
  @ParameterizedTest
  @CsvSource({
    "*.example.com, k1.example.com, true",
    "*.Example.COM, K1.example.com., true",
    "k*.example.com, k1.example.com, true",
    "*.example.com, example.com, false",
    "*.example.com, a.k1.example.com, false",
    "*.example.com, k1example.com, false",
    "k1.*.com, k1.example.com, false",
    "*.0.0.11, 10.0.0.11, false",
    "10.0.0.12, 10.0.0.11, false",
    "fd00:0:0:0:0:0:0:1, fd00::1, true",
    "10.0.0.11, kafka.example.com, true",
    "k1.example.com, kafka.example.com, false"
  })
  void namesMatchAsInClients(String written, String name, boolean isAccepted) throws Exception {
    CompanyAuthority root = CompanyAuthority.root("Root");
    ServerNames names = ServerNames.of(root.server(root.keys(), Days.YEAR, written));
    assertThat(names.cover(name)).isEqualTo(isAccepted);
  }
}
