package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.FileModes;
import java.io.IOException;
import java.util.Base64;
import java.util.List;

/**
 * The jar with which a worker's mirrors create copies that accept every message. The probe has its
 * class. The bytes depend on the compiler, so the number in the name stands for the content.
 */
public record MirrorAdminJar(String path) implements Resource {
  public static final String DIRECTORY = "/opt/groundwork-mirror";
  public static final String PATH = DIRECTORY + "/admin-1.jar";
  public static final String CLASS = "io.groundwork.probe.mirror.MirrorAdmin";

  /** Begins a setting of that class. The rest names a limit of the topics that it creates. */
  public static final String MINIMUM = "groundwork.minimum.";

  private static final int PACK_MILLIS = 30_000;

  @Override
  public String id() {
    return "file " + path;
  }

  @Override
  public boolean needsProbe() {
    return true;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new BinaryFile.Reverted(path));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    PathStatus seen = node.stat(path);
    return seen == null || !seen.isFile() || seen.size() == 0
        ? Drift.of("present", "", "file")
        : new Drift.Collector().compare("mode", FileModes.text(seen.mode()), "0644").drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    String jar = node.ask(new MirrorQuery.PackAdmin(PACK_MILLIS)).orThrow().text();
    node.write(path, Base64.getDecoder().decode(jar), 0, 0, 0644);
  }
}
