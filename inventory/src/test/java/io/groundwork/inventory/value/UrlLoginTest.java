package io.groundwork.inventory.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlLoginTest {

  @ParameterizedTest
  @CsvSource({
    "https://ci:hunter2@m:8443/a.tgz, https://m:8443/a.tgz, hunter2",
    "https://ci:hun@ter@m/a.tgz,      https://m/a.tgz,      hun@ter",
    "https://ci:/hunter@m/a.tgz,      https://m/a.tgz,      /hunter",
    "https://ci:hun/te#r?@m/a.tgz,    https://m/a.tgz,      hun/te#r?",
    "https://ci:a:b@[::1]/a.tgz,      https://[::1]/a.tgz,  a:b",
    "https://token@m/a.tgz,           https://m/a.tgz,      token",
    "https://token:@m/a.tgz,          https://m/a.tgz,      token"
  })
  void aLoginIsFoundWhateverItsCharacters(String url, String shown, String secret) {
    assertThat(UrlLogin.hide(url)).isEqualTo(shown);
    assertThat(UrlLogin.secretOf(UrlLogin.in(url))).isEqualTo(secret);
    assertThat(UrlLogin.isAmbiguous(UrlLogin.in(url))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://ci:hun@te/r2@m/a.tgz", "https://ci:hunter2@m/a@b.tgz"})
  void twoPossibleServersAreAmbiguousAndNothingOfThePasswordIsShown(String url) {
    assertThat(UrlLogin.isAmbiguous(UrlLogin.in(url))).isTrue();
    assertThat(UrlLogin.hide(url)).doesNotContain("hun", "r2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"https://m:8443/a@b.tgz", "https://m?to=a@b", "/srv/a@b.tgz", "file:///a@b.tgz"})
  void anAtSignAfterTheServerIsNoLogin(String url) {
    assertThat(UrlLogin.in(url)).isNull();
    assertThat(UrlLogin.hide(url)).isEqualTo(url);
  }
}
