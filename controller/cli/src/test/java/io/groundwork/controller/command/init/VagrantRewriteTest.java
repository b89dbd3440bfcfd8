package io.groundwork.controller.command.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.groundwork.controller.component.kubeadm.node.KubernetesMinorVersion;
import io.groundwork.controller.local.LocalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Vagrant's triggers write the inventory again while a lab grows, with a later Groundwork. */
class VagrantRewriteTest {
  private static final String GROW =
      """
      require "vagrant"
      require File.expand_path("../vagrant/groundwork.rb")
      folder, new_cluster, *outputs = ARGV
      outputs.each_with_index do |output, last|
        Groundwork::Provisioner.new(inventory: "hosts.yaml", roles: ["kubeadm"], archives: ".", machines: (0..last).map { "node#{_1}" }).instance_eval do
          @env = Struct.new(:root_path, :machine_names).new(Pathname(folder), @names)
          @record = Groundwork::Record.new(folder)
          define_singleton_method(:groundwork) { |*| inventory_file.write(output) }
          write_inventory(new_cluster: new_cluster == "true")
        end
      end
      """;

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void onlyANewClusterGetsTheLaterKubernetes(String isNew, @TempDir Path folder)
      throws IOException {
    assumeTrue(
        Files.exists(Path.of("/usr/bin/ruby")) && Files.exists(Path.of("/usr/bin/vagrant")),
        "needs Debian's package vagrant");
    String version = isNew.equals("true") ? KubernetesMinorVersion.suggested() : "1.34.13";
    String former = "  kubeadm:\n    version: 1.34.13   # the last series for a stock EL8\n";
    String later = StarterKubernetes.UNINSPECTED.block(new StarterArchives(folder), false);

    var ruby =
        new ProcessBuilder(
            "ruby",
            "-e",
            GROW,
            folder.toString(),
            isNew,
            former,
            later,
            later + "# third machine\n");
    assertThat(LocalProgram.run(ruby, 120).outOrThrow()).isEmpty();

    assertThat(folder.resolve("hosts.yaml"))
        .content()
        .contains("version: " + version, "# third machine");
  }
}
