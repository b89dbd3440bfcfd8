package io.groundwork.controller.component.shared.service;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the parts of a Java service's {@link ServiceUnit} by name. */
public final class JavaUnitBuilder {
  private final String name;
  private final String user;
  private String description = "";
  private String documentation = "";
  private String after = "";
  private String javaHome = "";
  private String tmp = "";
  private List<String> mounts = List.of();
  private int openFiles = 65_536;
  private List<String> arguments = List.of();
  private List<String> inputs = List.of();
  private List<String> sandbox = List.of();
  private List<String> preparation = List.of();
  private int stopSeconds = 120;

  public JavaUnitBuilder(String name, String user) {
    this.name = name;
    this.user = user;
  }

  public JavaUnitBuilder describedAs(String description, String documentation) {
    this.description = description;
    this.documentation = documentation;
    return this;
  }

  public JavaUnitBuilder after(List<String> units) {
    this.after = units.stream().map(unit -> " " + unit).collect(Collectors.joining());
    return this;
  }

  public JavaUnitBuilder java(String home, String tmp) {
    this.javaHome = home;
    this.tmp = tmp;
    return this;
  }

  public JavaUnitBuilder openFiles(int openFiles) {
    this.openFiles = openFiles;
    return this;
  }

  public JavaUnitBuilder arguments(List<String> arguments) {
    this.arguments = arguments;
    return this;
  }

  public JavaUnitBuilder inputs(List<String> inputs) {
    this.inputs = inputs;
    return this;
  }

  public JavaUnitBuilder sandbox(List<String> sandbox) {
    this.sandbox = sandbox;
    return this;
  }

  public JavaUnitBuilder preparation(List<String> preparation) {
    this.preparation = preparation;
    return this;
  }

  /** Lets the service read files of another installation. Follows inputs and preparation. */
  public JavaUnitBuilder reading(KeptFiles.Access files) {
    this.inputs = Stream.concat(inputs.stream(), files.inputs().stream()).toList();
    this.preparation = Stream.concat(preparation.stream(), files.unitLines().stream()).toList();
    return this;
  }

  /** Lets the service wait for the disks of its data directories and its log. */
  public JavaUnitBuilder disks(List<String> data, LogFile log) {
    this.mounts = log.mountLines(name + ".service", data);
    return this;
  }

  /** Adds what the log needs in this release of Java. Follows arguments and preparation. */
  public JavaUnitBuilder logging(LogFile log, int java) {
    this.arguments = Stream.concat(log.gcOptions(java).stream(), arguments.stream()).toList();
    this.preparation = Stream.concat(preparation.stream(), log.unitLines().stream()).toList();
    return this;
  }

  public JavaUnitBuilder stopSeconds(int stopSeconds) {
    this.stopSeconds = stopSeconds;
    return this;
  }

  /**
   * Returns the unit.
   *
   * @param digests of the archives that it runs from
   */
  public ServiceUnit build(List<String> digests) {
    return new ServiceUnit(
            name,
            description,
            documentation,
            user,
            after,
            javaHome,
            "",
            tmp,
            mounts,
            openFiles,
            arguments,
            inputs,
            sandbox,
            preparation,
            stopSeconds)
        .marked(digests);
  }
}
