package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the variables of other tools in a value, which would be taken literally. */
final class ForeignVariables {
  /** Jinja's {{ name }}, also with a filter or a call, and Helm's {{ .Values.name }}. */
  private static final Pattern TEMPLATE =
      Pattern.compile("(?<!\\$)\\{\\{-? *+(?:\\.Values\\.)?(?<name>[A-Za-z_]\\w*+)[^{}]{0,200}+}}");

  /** $NAME, $(command), PowerShell's $env:NAME and cmd's %NAME%, as a value or a path's start. */
  private static final Pattern SHELL =
      Pattern.compile("(\\$[A-Z][A-Z_]{2,}+|\\$\\([^()]++\\)|\\$env:\\w++|%[A-Z_]{3,}+%)(/.*)?");

  private ForeignVariables() {}

  static void check(YamlScalar value, ProblemList problems) {
    String text = value.text();
    if (text.contains("{{")) {
      Matcher template = TEMPLATE.matcher(text);
      if (template.find()) {
        String name = template.group("name");
        problems.suspect(
            List.of(value.location()),
            "{{ … }} is not filled in: it is for playbooks, not for the inventory",
            name.equals("lookup")
                ? "write ${env:NAME} or ${file:PATH}"
                : "write ${" + name + "}, and define " + name + " under variables");
      }
    } else if ((text.startsWith("$") || text.startsWith("%")) && SHELL.matcher(text).matches()) {
      problems.suspect(
          List.of(value.location()),
          "a variable or command of a shell is not filled in",
          "write \"${env:NAME}\" or \"${file:PATH}\"; ~ is your home directory");
    }
  }
}
