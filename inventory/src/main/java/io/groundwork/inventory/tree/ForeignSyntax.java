package io.groundwork.inventory.tree;

import java.util.regex.Pattern;

/** Recognizes lines of other languages, which are the cause if a text is not valid YAML. */
enum ForeignSyntax {
  CODE_FENCE("```.*", "this line is a code fence of Markdown", "remove it, and the closing one"),
  CONFLICT(
      "(<{7}|>{7}) .*|={7}",
      "this line marks a conflict of a merge", "resolve the conflict, and remove its marks"),
  TEMPLATE(
      "(\\{%|\\{\\{-? *(if|range|end|with)\\b|<%).*",
      "this line is a statement of a template",
      "render the template first; ranges, groups and variables replace loops"),
  COMMENT("(//|/\\*|;).*", "this is a comment of another language", "a comment begins with #"),
  SHELL(
      "(\\$ |export \\w+=|(sudo )?(cat|tee) ).*|EOF",
      "this line belongs to a shell command",
      "remove it; an environment variable is inserted with \"${env:NAME}\""),
  PROPERTY(
      "[A-Za-z][\\w.-]*+ *+=.*",
      "this line has the form name=value of a properties file",
      "write name: value");

  private final Pattern line;
  private final String message;
  private final String hint;

  ForeignSyntax(String line, String message, String hint) {
    this.line = Pattern.compile(line);
    this.message = message;
    this.hint = hint;
  }

  /**
   * Reports a line if it belongs to another language.
   *
   * @param number of the line, from 1
   * @return whether it was reported
   */
  static boolean report(String line, int number, ProblemList problems) {
    for (ForeignSyntax syntax : values()) {
      if (syntax.line.matcher(line.strip()).matches()) {
        int column = line.length() - line.stripLeading().length() + 1;
        problems.error(new SourceLocation(number, column), syntax.message, syntax.hint);
        return true;
      }
    }
    return false;
  }
}
