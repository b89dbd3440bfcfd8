package io.groundwork.controller.component;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;

/**
 * Renders the templates of configuration files. They are compiled with the program, each for its
 * model record.
 */
public final class Templates {

  private Templates() {}

  /**
   * Renders a template.
   *
   * @param name its path below src/main/jte, without the last extension
   */
  public static String render(String name, Record model) {
    StringOutput output = new StringOutput();
    Engine.PRECOMPILED.render(name + ".jte", model, output);
    return output.toString();
  }

  /** Creates the engine when the first template is rendered. */
  private static final class Engine {
    static final TemplateEngine PRECOMPILED = TemplateEngine.createPrecompiled(ContentType.Plain);
  }
}
