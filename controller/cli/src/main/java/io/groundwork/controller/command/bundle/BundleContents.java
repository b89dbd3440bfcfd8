package io.groundwork.controller.command.bundle;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.ExtendedKeySearch;
import io.groundwork.agent.resource.Repository;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.agent.resource.kubernetes.ImageNames;
import io.groundwork.controller.archive.ArchiveLocator;
import io.groundwork.controller.archive.InventoryArchives;
import io.groundwork.controller.archive.ManifestText;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.agent.AgentComponent;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubernetes.ChartValues;
import io.groundwork.controller.component.kubernetes.ImageSource;
import io.groundwork.controller.component.kubernetes.UsesImages;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.runtime.RuntimeImage;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.UrlLogin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Asks a bundle for all that an inventory downloads. The images that only kubeadm and helm know are
 * kept in lists that are named after their input, so that a check runs no program.
 */
public record BundleContents(Inventory inventory, BundleFolder folder, InventoryArchives cache) {
  private static final String PROGRAM = "groundwork/";
  private static final String OWN_FILES =
      "(groundwork|playbooks/site.yaml|(lib|agent|runtime|docs|licenses)/.*)";

  /** Collects or checks the files, with the Groundwork in home. Returns whether all are there. */
  public boolean provide(Path home) {
    List<ArchiveSpec> specs = new ArrayList<>(ArchiveSpec.all(inventory, Components.of(inventory)));
    Set<String> packages = new TreeSet<>();
    for (Host host : inventory.hosts().values()) {
      Optional.ofNullable(AgentComponent.runtimeJdk(host)).ifPresent(specs::add);
      for (var component : Components.of(inventory)) {
        if (host.has(component.schema().name())) {
          packages.addAll(component.requirements(inventory, host).packages());
          component.requirements(inventory, host).keyUrls().forEach(this::key);
        }
      }
    }
    specs.forEach(this::file);
    try {
      for (KubernetesCluster cluster : KubernetesCluster.of(inventory).stream().toList()) {
        Path secrets = Files.createTempDirectory("groundwork-bundle");
        try {
          images(new ImagePrograms(inventory, cluster, secrets));
        } finally {
          RuntimeImage.delete(secrets);
        }
      }
      if (folder.mode != BundleFolder.Mode.FIND) {
        folder.renew("packages.txt", "the list of packages", file -> write(file, packages));
        program(home);
        folder.finish();
      }
      return folder.isComplete;
    } catch (IOException e) {
      throw new InvalidInputException("bundle", e.toString(), "Check that file and its disk.");
    }
  }

  /** Returns an archive on this machine; empty if the bundle lacks it. */
  private Optional<Path> file(ArchiveSpec spec) {
    Path base = inventory.file().toAbsolutePath().resolveSibling("");
    return spec.isRemote()
        ? folder.need(ArchiveLocator.inBundle(spec), spec.shown(), to -> cache.copy(spec, to))
        : Optional.of(ArchiveLocator.localPath(spec, base));
  }

  private void key(String url) {
    if (!folder.skips(url)) {
      folder.need(Bundle.path(url, "key.asc"), UrlLogin.hide(url), to -> downloadKey(url, to));
    }
  }

  private static String downloadKey(String url, Path to) throws IOException {
    Files.write(to, ExtendedKeySearch.download(url, InventoryArchives::smallFile, Instant.now()));
    if (!Files.readString(to).contains(Repository.ARMOR)) {
      throw new IOException("the server has no ASCII-armored public key there");
    }
    return "sha256:" + ArchiveLocator.sha256(to);
  }

  private void images(ImagePrograms programs) throws IOException {
    KubernetesCluster cluster = programs.cluster();
    if (KubeNode.of(cluster.controlPlane(), Facts.NONE).usesDocker()) {
      folder.note("it has no images, because they cannot be imported into Docker");
      return;
    }
    Set<String> images = new TreeSet<>(folder.index.selection().images());
    Set<String> imported = new TreeSet<>();
    for (var component : Components.of(inventory)) {
      if (component instanceof UsesImages user) {
        for (ImageSource source : user.images(inventory)) {
          (source instanceof ImageSource.ImageArchive ? imported : images)
              .addAll(names(source, programs));
        }
      }
    }
    images.forEach(line -> image(line, imported, programs));
  }

  /** Returns the images of a source; none after a failure, which has been reported. */
  private Collection<String> names(ImageSource source, ImagePrograms programs) throws IOException {
    KubernetesCluster cluster = programs.cluster();
    return switch (source) {
      case ImageSource.NamedImage(var name) -> List.of(name);
      case ImageSource.KubeadmImages() ->
          list(
              "Kubernetes " + cluster.version(),
              cluster.settings().imageRepository(),
              programs::kubeadm);
      case ImageSource.OwnManifest(var manifest) ->
          ManifestText.images(manifest.name(), manifest.text());
      case ImageSource.GivenManifest(var spec) -> {
        Path file = file(spec).orElse(null);
        yield file == null
            ? List.of()
            : ManifestText.images(spec.shown(), ManifestText.read(spec, file));
      }
      case ImageSource.ImageArchive(var spec) -> {
        Path file = file(spec).orElse(null);
        yield file == null ? List.of() : ArchiveInfo.images(Files.newInputStream(file));
      }
      case ImageSource.GivenChart(var name, var entry, var spec) -> {
        Path file = file(spec).orElse(null);
        if (file == null || folder.skips(name)) {
          yield List.of();
        }
        String values = ChartValues.of(inventory, entry).withoutSecrets(inventory);
        String input = ArchiveLocator.sha256(file) + cluster.version() + values;
        yield list("the chart " + name, input, to -> programs.helm(name, entry, file, to));
      }
      case ImageSource.UnknownImages(var name, var why, var next) -> {
        if (!folder.skips(name)) {
          folder.fail(new InvalidInputException(name, why, next));
        }
        yield List.of();
      }
    };
  }

  private void image(String line, Set<String> imported, ImagePrograms programs) {
    String image = ImageNames.complete(line.replace(ManifestText.ALWAYS, ""));
    if (line.endsWith(ManifestText.ALWAYS) && !folder.skips(image)) {
      String why = "its pod always asks the registry, by its imagePullPolicy or the tag latest";
      String next = "Set imagePullPolicy: IfNotPresent. " + ImagePrograms.SKIP + image;
      folder.fail(new InvalidInputException(image, why, next));
    } else if (!imported.contains(image) && !folder.skips(image)) {
      for (String arch : folder.index.selection().architectures()) {
        String name = "images/" + arch + "/" + image.replace('/', '+').replace(':', '=') + ".tar";
        folder.need(name, image + " for " + arch, to -> programs.skopeo(image, arch, to));
      }
    }
  }

  private List<String> list(String of, String input, BundleFolder.Fetch fetch) throws IOException {
    var file = folder.renew(Bundle.path(of + input, "images.txt"), "the images of " + of, fetch);
    return file.isPresent() ? Files.readAllLines(file.get()) : List.of();
  }

  /** Takes only Groundwork's own files, because users may keep their secrets beside them. */
  private void program(Path home) throws IOException {
    Set<String> names = new TreeSet<>(folder.index.entries().keySet());
    if (folder.mode == BundleFolder.Mode.COLLECT) {
      try (Stream<Path> all = Files.walk(home).filter(Files::isRegularFile)) {
        names = new TreeSet<>(all.map(file -> PROGRAM + home.relativize(file)).toList());
      }
    }
    names.add(PROGRAM + "groundwork");
    names.removeIf(name -> !name.matches(PROGRAM + OWN_FILES));
    Path checkout = Path.of(System.getProperty("groundwork.checkout", home.toString()));
    for (String name : names) {
      String own = name.substring(PROGRAM.length());
      Path source = (own.equals("groundwork") ? checkout : home).resolve(own);
      folder.renew(name, name, to -> "sha256:" + ArchiveLocator.sha256(Files.copy(source, to)));
    }
  }

  static String write(Path file, Iterable<String> lines) throws IOException {
    return "sha256:" + ArchiveLocator.sha256(Files.write(file, lines));
  }
}
