package io.groundwork.controller.archive;

import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.download.HttpRequests;
import io.groundwork.agent.download.NoProxy;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the proxy for a URL from https_proxy, http_proxy, all_proxy and no_proxy. Each may also
 * be written in capitals; lower case wins.
 */
record ProxyVariables(Map<String, String> environment) implements HttpRequests.Proxies {
  /**
   * Returns the proxy for a URL; empty if there is none, or no_proxy excludes the URL.
   *
   * @throws HttpRequests.Refused if the variable cannot be used
   */
  @Override
  public Optional<HttpProxy> of(URL url) throws HttpRequests.Refused {
    Optional<String> variable =
        nameInUse(url.getProtocol() + "_proxy").or(() -> nameInUse("all_proxy"));
    return variable.isEmpty() || isExcluded(url)
        ? Optional.empty()
        : Optional.of(parse(variable.get()));
  }

  private boolean isExcluded(URL url) {
    String entries = nameInUse("no_proxy").map(this::value).orElse("");
    return new NoProxy(List.of(entries.split("[,\\s]+", -1))).covers(url);
  }

  private HttpProxy parse(String variable) throws HttpRequests.Refused {
    try {
      return HttpProxy.parse(variable, value(variable));
    } catch (IllegalArgumentException e) {
      throw new HttpRequests.Refused(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the name of the variable as it is written, if it has a value. */
  private Optional<String> nameInUse(String name) {
    return List.of(name.toLowerCase(Locale.ROOT), name.toUpperCase(Locale.ROOT)).stream()
        .filter(each -> !value(each).isEmpty())
        .findFirst();
  }

  private String value(String name) {
    return environment.getOrDefault(name, "").strip();
  }
}
