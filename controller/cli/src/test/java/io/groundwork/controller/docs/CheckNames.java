package io.groundwork.controller.docs;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names of checks in the controller's sources: each value that is passed to the
 * constructor or a factory of Finding as its check, directly or through parameters. A part of a
 * name that is known only during a run becomes an ellipsis, as in {@code module/…}.
 */
final class CheckNames {
  private static final String UNKNOWN = "…";

  /** A call of a method or constructor, which is named as {@code File.method} or {@code Class}. */
  private record Call(
      String file, @Nullable MethodTree caller, String callee, List<? extends Tree> arguments) {}

  private final List<Call> calls = new ArrayList<>();

  /** Constants, and what methods with a single statement return, by {@code File.name}. */
  private final Map<String, ExpressionTree> values = new HashMap<>();

  private final Map<String, String> fileByName = new TreeMap<>();

  private CheckNames() {}

  /** Returns the names of all checks, each with a class that reports it. */
  static Map<String, String> all() throws IOException {
    CheckNames names = new CheckNames();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var sources = files.getJavaFileObjectsFromPaths(SourceFiles.ofControllerAnd().keySet());
      JavacTask task = (JavacTask) compiler.getTask(null, files, null, null, null, sources);
      task.parse().forEach(names::index);
    }
    for (String type : List.of("Finding", "Event.Finding")) {
      List.of(type, type + ".of", type + ".error", type + ".warning")
          .forEach(each -> names.collect(each, 1));
    }
    names.collect("HostCheck", 2);
    return names.fileByName;
  }

  private void collect(String callee, int position) {
    for (Call call : calls) {
      if (!call.callee().equals(callee) || call.arguments().size() <= position) {
        continue;
      }
      Tree argument = call.arguments().get(position);
      MethodTree caller = call.caller();
      int parameter = caller == null ? -1 : parameters(caller).indexOf(argument.toString());
      if (caller != null && parameter >= 0) {
        String method = caller.getName().toString();
        String through = method.equals("<init>") ? call.file() : call.file() + "." + method;
        if (!through.equals(callee)) {
          collect(through, parameter);
        }
      } else {
        evaluate(call.file(), argument).stream()
            .filter(name -> !name.equals(UNKNOWN))
            .forEach(name -> fileByName.put(name, call.file()));
      }
    }
  }

  private static List<String> parameters(MethodTree method) {
    return method.getParameters().stream().map(each -> each.getName().toString()).toList();
  }

  /** Returns the texts that an expression can have. */
  private List<String> evaluate(String file, Tree expression) {
    if (expression instanceof LiteralTree literal) {
      return List.of(String.valueOf(literal.getValue()));
    }
    if (expression instanceof BinaryTree sum) {
      List<String> ends = evaluate(file, sum.getRightOperand());
      return evaluate(file, sum.getLeftOperand()).stream()
          .flatMap(start -> ends.stream().map(end -> start + end))
          .toList();
    }
    if (expression instanceof ConditionalExpressionTree choice) {
      List<String> both = new ArrayList<>(evaluate(file, choice.getTrueExpression()));
      both.addAll(evaluate(file, choice.getFalseExpression()));
      return both;
    }
    String name =
        expression instanceof MethodInvocationTree call
            ? qualified(file, call.getMethodSelect()) + "()"
            : qualified(file, expression);
    ExpressionTree value = values.get(name);
    return value == null ? List.of(UNKNOWN) : evaluate(name.replaceAll("\\..*", ""), value);
  }

  private static String qualified(String file, Tree name) {
    return name instanceof IdentifierTree ? file + "." + name : name.toString();
  }

  private void index(CompilationUnitTree unit) {
    String file =
        Path.of(unit.getSourceFile().getName()).getFileName().toString().replace(".java", "");
    new TreeScanner<@Nullable Void, @Nullable MethodTree>() {
      @Override
      public @Nullable Void visitMethod(MethodTree method, @Nullable MethodTree outer) {
        if (method.getBody() != null
            && method.getBody().getStatements().size() == 1
            && method.getBody().getStatements().get(0) instanceof ReturnTree only) {
          values.put(file + "." + method.getName() + "()", only.getExpression());
        }
        return super.visitMethod(method, method);
      }

      @Override
      public @Nullable Void visitVariable(VariableTree variable, @Nullable MethodTree method) {
        if (variable.getModifiers().getFlags().contains(Modifier.STATIC)
            || (method == null && variable.getInitializer() instanceof LiteralTree)) {
          values.put(file + "." + variable.getName(), variable.getInitializer());
        }
        return super.visitVariable(variable, method);
      }

      @Override
      public @Nullable Void visitNewClass(NewClassTree call, @Nullable MethodTree method) {
        Tree type = call.getIdentifier();
        Object name = type instanceof MemberSelectTree nested ? nested.getIdentifier() : type;
        calls.add(new Call(file, method, name.toString(), call.getArguments()));
        return super.visitNewClass(call, method);
      }

      @Override
      public @Nullable Void visitMethodInvocation(
          MethodInvocationTree call, @Nullable MethodTree method) {
        String callee = qualified(file, call.getMethodSelect());
        calls.add(new Call(file, method, callee, call.getArguments()));
        return super.visitMethodInvocation(call, method);
      }
    }.scan(unit, null);
  }
}
