package io.groundwork.controller.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.download.HttpProxy;
import java.io.IOException;
import java.net.URL;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyVariablesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "*                      | a.example.com      | true",
        "example.com            | a.example.com      | true",
        "x, .Example.com        | example.com        | true",
        "*.example.com          | a.b.example.com    | true",
        "example.com            | badexample.com     | false",
        "example.com:443        | example.com        | true",
        "example.com:443        | example.com:8443   | false",
        "10.0.0.0/8             | 10.200.0.1         | true",
        "10.0.0.0/9             | 10.200.0.1         | false",
        "0.1                    | 10.0.0.1           | false",
        "10.0.0.1               | 10.0.0.1           | true",
        "::1                    | [::1]              | true",
        "fd00::/8,10.0.0.0/8    | [fd12::1]          | true",
        ",                      | example.com        | false"
      })
  void noProxyExcludesDomainsAddressesAndNetworks(String list, String host, boolean direct)
      throws IOException {
    Map<String, String> variables = Map.of("https_proxy", "proxy:3128", "NO_PROXY", list);

    assertThat(choice(variables, "https://" + host + "/a").isEmpty()).isEqualTo(direct);
  }

  @Test
  void theVariableOfTheSchemeComesFirstAndLowerCaseWins() throws IOException {
    Map<String, String> variables =
        Map.of("https_proxy", "http://low:1/", "HTTPS_PROXY", "up:2", "ALL_PROXY", "socks5://all");

    assertThat(choice(variables, "https://a/")).get().hasToString("the proxy low:1 (https_proxy)");
    assertThat(choice(variables, "http://a/")).get().hasToString("the proxy all:1080 (ALL_PROXY)");
    assertThat(choice(Map.of("https_proxy", "", "http_proxy", "p:1"), "https://a/")).isEmpty();
  }

  @Test
  void credentialsMayBeEscapedOrNot() throws IOException {
    var login =
        choice(Map.of("https_proxy", "http://corp%5Cops:a+b%40c@d%@my_proxy:1"), "https://a/")
            .orElseThrow()
            .login();

    assertThat(login.user()).isEqualTo("corp\\ops");
    assertThat(login.password()).isEqualTo("a+b@c@d%");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://u:secret@p:1", "socks5://u:secret@p:1", "u:secret@p:99999"})
  void anUnusableValueIsRefusedWithoutItsPassword(String value) {
    assertThatThrownBy(() -> choice(Map.of("https_proxy", value), "https://a/"))
        .hasMessageStartingWith("https_proxy ")
        .hasMessageNotContaining("secret");
  }

  private static Optional<HttpProxy> choice(Map<String, String> variables, String url)
      throws IOException {
    return new ProxyVariables(variables).of(new URL(url));
  }
}
