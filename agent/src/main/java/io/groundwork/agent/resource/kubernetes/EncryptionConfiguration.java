package io.groundwork.agent.resource.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys with which an API server reads each resource. It writes with the first. */
public final class EncryptionConfiguration {
  private static final Key PLAIN = new Key("identity", "", "");

  private final Map<String, List<Key>> keys = new TreeMap<>();

  /** Kubernetes finds the secret by the provider and the name. */
  private record Key(String provider, String name, String secret) {}

  /** Pairs the fields of YAML or JSON by their order, because the agent has no parser for YAML. */
  public EncryptionConfiguration(String yaml) {
    String words =
        (yaml + "\n")
            .replaceAll("#.*|&[\\w-]+|[\"']", "")
            .replaceAll("\\s*:", ": ")
            .replaceAll("([\\s,{}\\[\\]|>]-*)++", " ");
    List<String> resources = find("resources: ((?:[^ :]+ )+)", words);
    List<String> providers = find("providers: (.*?)(?=providers:|$)", words);
    for (int i = 0; i < Math.min(resources.size(), providers.size()); i++) {
      for (String resource : resources.get(i).split(" ", 0)) {
        keys.computeIfAbsent(resource, each -> new ArrayList<>()).addAll(parse(providers.get(i)));
      }
    }
  }

  private static List<Key> parse(String providers) {
    List<Key> all = new ArrayList<>();
    for (String provider : providers.split("(?=(identity|aescbc|aesgcm|secretbox|kms):)", 0)) {
      List<String> names = find("name: (\\S+)", provider);
      List<String> secrets = find("secret: (\\S+)", provider);
      for (int i = 0; i < Math.max(1, names.size()); i++) {
        String name = i < names.size() ? names.get(i) : "";
        String secret = i < secrets.size() ? secrets.get(i) : "";
        all.add(new Key(provider.replaceFirst("[: ].*", ""), name, secret));
      }
    }
    return all;
  }

  private static List<String> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }

  private List<Key> keysOf(String resource) {
    List<Key> ofAll = keys.getOrDefault("*.*", List.of(PLAIN));
    String group = resource.replaceFirst("[^.]*\\.?", "*.");
    return keys.getOrDefault(resource, keys.getOrDefault(group, ofAll));
  }

  private Stream<String> resources(EncryptionConfiguration other) {
    return Stream.concat(keys.keySet().stream(), other.keys.keySet().stream()).distinct();
  }

  /** Names the keys that the other lacks, without their secrets: aescbc first for secrets. */
  public List<String> missingIn(EncryptionConfiguration other) {
    List<String> missing = new ArrayList<>();
    for (String resource : resources(other).toList()) {
      keysOf(resource).stream()
          .filter(key -> !other.keysOf(resource).contains(key))
          .map(key -> (key.provider() + " " + key.name()).strip() + " for " + resource)
          .forEach(missing::add);
    }
    return missing;
  }

  boolean readsWritesOf(EncryptionConfiguration other) {
    return resources(other).allMatch(each -> keysOf(each).contains(other.keysOf(each).get(0)));
  }
}
