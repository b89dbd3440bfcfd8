package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.Node.Staging;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.archive.ArchiveRecord;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ParentDirectories;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * A program or manifest that is released as a single file. It is stored in a directory of its own,
 * and becomes visible only after its digest was verified.
 *
 * @param path the directory; that of a program contains the version
 * @param program name of the file in the directory
 * @param executable whether it is a program
 * @param name name of the downloaded file, for messages
 * @param algorithm sha256 or sha512
 * @param digest lower-case hex
 * @param size number of bytes to send
 */
public record ProgramFile(
    String path,
    String program,
    boolean executable,
    String name,
    String algorithm,
    String digest,
    long size)
    implements Resource, Resource.FromArchive {

  @Override
  public String id() {
    return (executable ? "program " : "file ") + path + "/" + program;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Archive.Reverted(path), RevertContext.parent(path));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return ArchiveRecord.drift(node, path, source(), name, "not installed by Groundwork", "file");
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    ParentDirectories.make(node, path);
    Archive bytes = new Archive(path, name, algorithm, digest, size, 0);
    bytes.requireSpace(node, size);
    try (Staging staging = node.stage(path);
        InputStream in = node.fetch(digest)) {
      DigestStream proving = new DigestStream(bytes, in);
      staging.file(program, executable, 0, proving);
      proving.verify();
      staging.publish();
    }
    bytes.relabel(node);
    new ArchiveRecord(source(), node.fingerprint(path)).write(node, path);
  }

  private String source() {
    return algorithm + ":" + digest + " as " + program;
  }
}
