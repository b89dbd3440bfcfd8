package io.groundwork.agent.secret;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginSecretsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          database.password    | 123456                                    | 123456
          service.apiKey       | hunter2                                   | hunter2
          basic.auth.user.info | me:hunter2                                | me:hunter2
          connection.uri       | mongodb://me:hun@ter2@db1/shop            | hun@ter2
          connection.url       | jdbc:postgresql://db1/a?password=hunter2&x=1 | hunter2
          connection.url       | jdbc:sqlserver://db1;PWD=hunter2;x=1      | hunter2
          connection.url       | jdbc:oracle:thin:me/hunter2@db1:1521/a    | hunter2
          login                | a.Module required password="hunter 2";    | hunter 2
          login                | a.Module required password='hunter 2';    | hunter 2
          headers              | {"token": "hunter2"}                      | hunter2
          headers              | Authorization: Bearer abcdef.123456       | abcdef.123456
          """)
  void aSecretIsFoundByItsNameOrWithinItsValue(String name, String value, String secret) {
    assertThat(PluginSecrets.in(name, value)).contains(secret);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          database.password | ${vault:shop:password}
          connection.url    | jdbc:postgresql://db1:5432/a?password=${vault:shop:pw}
          token.refresh     | true
          key.converter     | org.apache.kafka.connect.json.JsonConverter
          column.exclude    | users.password,users.token
          """)
  void referencesSwitchesAndNamesAreNoSecrets(String name, String value) {
    assertThat(PluginSecrets.in(name, value)).isEmpty();
  }
}
