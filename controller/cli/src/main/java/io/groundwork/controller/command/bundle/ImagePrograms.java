package io.groundwork.controller.command.bundle;

import io.groundwork.agent.download.BasicLogin;
import io.groundwork.controller.archive.ManifestText;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.UserManifest;
import io.groundwork.controller.component.kubeadm.node.Registries;
import io.groundwork.controller.component.kubeadm.node.RegistrySettings;
import io.groundwork.controller.component.kubernetes.ChartValues;
import io.groundwork.controller.local.LocalProgram;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Masker;
import io.groundwork.inventory.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs kubeadm, helm and skopeo of this machine, each as a {@link BundleFolder.Fetch}. Logins and
 * values go through a private folder, which keeps them out of the process list.
 */
record ImagePrograms(Inventory inventory, KubernetesCluster cluster, Path secrets) {
  static final String SKIP = "If the nodes get it elsewhere, run bundle with --skip ";
  private static final String NO_TAGS = "--no-tags";

  /** The tags of etcd and CoreDNS can change with a patch, so only this release's kubeadm knows. */
  String kubeadm(Path to) throws IOException {
    String version = "v" + cluster.version();
    if (!run(List.of("kubeadm", "version", "--output=short")).equals(version)) {
      throw new IOException("the kubeadm on the PATH is not " + version);
    }
    var list = List.of("kubeadm", "config", "images", "list", "--kubernetes-version=" + version);
    String images = run(list, "--image-repository=" + cluster.settings().imageRepository());
    // See KubeadmConfig.dnsRepository.
    images = images.replace("registry.k8s.io/coredns:v", "registry.k8s.io/coredns/coredns:v");
    return BundleContents.write(to, images.lines().toList());
  }

  String helm(String name, UserManifest entry, Path chart, Path to) {
    ChartValues values = ChartValues.of(inventory, entry);
    var helm = new ArrayList<>(List.of("helm", "template", name, chart.toString(), "--skip-tests"));
    try {
      for (String text : values.texts()) {
        helm.add("--values=" + Files.writeString(Files.createTempFile(secrets, "", ""), text));
      }
      String manifest =
          run(helm, "-n", entry.releaseNamespace(), "--kube-version=" + cluster.version());
      return BundleContents.write(to, ManifestText.images("the chart " + name, manifest));
    } catch (IOException e) {
      var masker = new Masker(values.secrets(inventory).stream().map(Secret::new).toList());
      String next = "Correct this, or name its images with --image, and add --skip " + name;
      throw new InvalidInputException("the chart " + name, masker.mask(why(e)), next);
    }
  }

  /** Writes an OCI archive with the name that pods use, be it a tag or a digest. */
  String skopeo(String image, String arch, Path to) {
    try {
      List<String> inspect = skopeo("inspect", "--", image.split("/", 2)[0], arch);
      String format = "--format={{.Digest}} {{.Architecture}}";
      // Before 1.5.1, skopeo always lists the tags, too.
      if (run(List.of("skopeo", "inspect", "--help")).contains(NO_TAGS)) {
        inspect.add(NO_TAGS);
      }
      String[] found = run(inspect, format, "docker://" + image).split(" ", 2);
      if (!found[1].equals(arch)) {
        throw new IOException("the registry has it for " + found[1] + ", but not for " + arch);
      }
      List<String> copy = skopeo("copy", "--src-", image.split("/", 2)[0], arch);
      copy.addAll(List.of("-q", "--remove-signatures", "--dest-oci-accept-uncompressed-layers"));
      String pinned = image.replaceFirst("(@sha256)?:[^:/]+$", "@" + found[0]);
      run(copy, "docker://" + pinned, "oci-archive:" + to + ":" + image);
      return found[0];
    } catch (IOException e) {
      String next = "Logins and CAs belong into kubeadm.registries. " + SKIP + image;
      throw new InvalidInputException(image, why(e), next);
    }
  }

  private List<String> skopeo(String verb, String dashes, String registry, String arch)
      throws IOException {
    var argv = new ArrayList<>(List.of("skopeo", "--override-os=linux", "--override-arch=" + arch));
    Registries all = new Registries(inventory, cluster.controlPlane());
    argv.addAll(all.isPlain(registry) ? List.of(verb, dashes + "tls-verify=false") : List.of(verb));
    RegistrySettings settings = all.byName().get(registry);
    Path folder = Files.createTempDirectory(secrets, "");
    if (settings != null && settings.authority() != null) {
      Files.writeString(folder.resolve("ca.crt"), all.authority(settings));
      argv.add(dashes + "cert-dir=" + folder);
    }
    BasicLogin login = Registries.login(settings);
    if (login != null) {
      String json = "{\"auths\": {\"%s\": {\"auth\": \"%s\"}}}";
      json = json.formatted(registry, login.header().replace("Basic ", ""));
      argv.add(dashes + "authfile=" + Files.writeString(folder.resolve("auth.json"), json));
    }
    return argv;
  }

  private static String why(IOException e) {
    return String.valueOf(e.getMessage()).replaceAll("time=\\S+ level=\\w+ msg=", "");
  }

  private static String run(List<String> start, String... rest) throws IOException {
    List<String> command = Stream.concat(start.stream(), Stream.of(rest)).toList();
    return LocalProgram.run(new ProcessBuilder(command), 7200).outOrThrow().strip();
  }
}
