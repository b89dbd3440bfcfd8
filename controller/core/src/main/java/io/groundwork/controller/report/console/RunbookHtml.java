package io.groundwork.controller.report.console;

import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders a runbook as a section of the console's page. */
public final class RunbookHtml {
  private RunbookHtml() {}

  /** Returns the HTML without the title. Any HTML in the Markdown is escaped. */
  public static String of(String markdown) {
    Node document = Parser.builder().build().parse(markdown);
    document.accept(new SectionVisitor());
    return HtmlRenderer.builder().escapeHtml(true).build().render(document);
  }

  private static final class SectionVisitor extends AbstractVisitor {
    @Override
    public void visit(Heading heading) {
      if (heading.getLevel() == 1) {
        heading.unlink();
      } else {
        heading.setLevel(heading.getLevel() + 1);
        visitChildren(heading);
      }
    }

    /** The console does not serve the manual, so a link becomes its text and its page's name. */
    @Override
    public void visit(Link link) {
      while (link.getFirstChild() != null) {
        link.insertBefore(link.getFirstChild());
      }
      String page = link.getDestination().replaceFirst("#.*", "");
      if (!page.isEmpty()) {
        link.insertBefore(new Text(" (" + page + ")"));
      }
      link.unlink();
    }
  }
}
