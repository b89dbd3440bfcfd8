package io.groundwork.controller.component.jdk;

import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses a plug-in whose classes the host's Java cannot load. */
public record PluginJavaCheck(HostCheck check, PlanContext planContext, Host host) {
  private static final Pattern CLASS = Pattern.compile("([\\w.]+)\\.[A-Z]");

  /**
   * @param name of the plug-in, for messages
   * @param setting the key that names its file
   * @param properties the values of the service's properties, which may name its classes
   */
  public void check(String name, String setting, ArchiveFile file, Collection<String> properties) {
    Stream<String> named =
        properties.stream()
            .flatMap(value -> CLASS.matcher(value).results())
            .map(found -> ArchiveInfo.neededJavaOf(found.group(1)));
    int needed =
        Stream.concat(Stream.of(ArchiveInfo.NEEDED_JAVA), named)
            .mapToInt(key -> Integer.parseInt(file.release().getOrDefault(key, "0")))
            .max()
            .orElseThrow();
    HostJdk jdk = JavaVersionCheck.jdkOrNull(planContext, host);
    if (jdk != null && needed > jdk.feature()) {
      check.error(refusal(name, setting, needed, jdk));
    }
  }

  public static Issue refusal(String name, String setting, int needed, HostJdk jdk) {
    return new Issue(
        "plug-in " + name + " needs Java " + needed,
        "the host has Java " + jdk.version(),
        "Set %s to a release for Java %d, or %s to a JDK %d or later."
            .formatted(setting, jdk.feature(), jdk.setting(), needed));
  }
}
