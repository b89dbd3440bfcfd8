package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.resource.JavaLink;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the directory below /opt for the versions of a program. It has the program's name, unless
 * the installation that a cluster is taken over from uses that name: its tree may hold data, and
 * must stay whole for the way back.
 */
public final class ProgramDirectory {
  static final String ASIDE = "groundwork-";

  private ProgramDirectory() {}

  public static List<String> pathsToInspect(String product) {
    return List.of("/opt/" + product, "/opt/" + ASIDE + product);
  }

  /** Returns the name below /opt, for example kafka or groundwork-kafka. */
  public static String of(Facts facts, String product) {
    boolean isAside =
        facts.exists("/opt/" + ASIDE + product)
            || (!facts.former().isEmpty() && isTaken(facts, "/opt/" + product));
    return isAside ? ASIDE + product : product;
  }

  /** Does the same for a host that may not take part in the run. */
  public static String of(PlanContext planContext, Host host, String product) {
    return of(planContext.facts().getOrDefault(host.name(), Facts.NONE), product);
  }

  private static boolean isTaken(Facts facts, String path) {
    FileFact there = facts.file(path);
    if (there == null) {
      return false;
    }
    return !there.isDirectory()
        || there.uid() != 0
        || (!there.entries().contains("current")
            && !there.entries().stream()
                .allMatch(name -> name.matches("logs?|([.0-9]|" + JavaLink.PREFIX + ").*")))
        || facts.former().stream()
            .flatMap(member -> Stream.ofNullable(member.process()))
            .flatMap(ProgramDirectory::programs)
            .anyMatch(program -> PathFileSystem.isWithin(program, path));
  }

  private static Stream<String> programs(FormerProcess process) {
    return Stream.concat(
        Stream.of(process.invocation().executable()), process.software().jars().stream());
  }
}
