// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds a module's test methods and the tags with which JUnit runs each. It parses the sources, because other modules' tests are not on
 * this module's class path.
 */
final class TestMethods {
    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "TestFactory", "RepeatedTest", "TestTemplate");

    private final Map<String, List<ClassTree>> byName = new HashMap<>();
    private final Map<MethodTree, TestMethod> methods = new LinkedHashMap<>();

    /**
     * A test method.
     *
     * @param runs the tags under each class that runs the method. It is empty if JUnit would not find the method.
     */
    record TestMethod(String name, List<Set<String>> runs) {}

    private TestMethods() {}

    static List<TestMethod> below(Path folder) throws IOException {
        List<ClassTree> topLevel = parse(folder);
        TestMethods found = new TestMethods();
        topLevel.forEach(found::index);
        topLevel.stream()
                .filter(type ->
                        isConcrete(type) && type.getSimpleName().toString().endsWith("Test"))
                .forEach(type -> found.run(type, Set.of()));
        return List.copyOf(found.methods.values());
    }

    private void index(ClassTree type) {
        byName.computeIfAbsent(type.getSimpleName().toString(), _ -> new ArrayList<>())
                .add(type);
        for (Tree member : type.getMembers()) {
            if (member instanceof ClassTree nested) {
                index(nested);
            } else if (member instanceof MethodTree method
                    && TEST_ANNOTATIONS.stream().anyMatch(name -> has(method.getModifiers(), name))) {
                methods.put(method, new TestMethod(type.getSimpleName() + "." + method.getName(), new ArrayList<>()));
            }
        }
    }

    /** Tags are inherited from supertypes and from enclosing classes. */
    private void run(ClassTree type, Set<String> enclosingTags) {
        Set<ClassTree> hierarchy = new HashSet<>();
        addWithSupertypes(type, hierarchy);
        Set<String> tags = new TreeSet<>(enclosingTags);
        hierarchy.forEach(each -> tags.addAll(tags(each.getModifiers())));
        for (Tree member :
                hierarchy.stream().flatMap(each -> each.getMembers().stream()).toList()) {
            if (member instanceof ClassTree nested && isConcrete(nested) && has(nested.getModifiers(), "Nested")) {
                run(nested, tags);
            } else if (member instanceof MethodTree method && methods.containsKey(method)) {
                Set<String> all = new TreeSet<>(tags);
                all.addAll(tags(method.getModifiers()));
                methods.get(method).runs().add(all);
            }
        }
    }

    /** Supertypes are resolved by their simple names. */
    private void addWithSupertypes(ClassTree type, Set<ClassTree> hierarchy) {
        if (hierarchy.add(type)) {
            Stream.concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                    .map(supertype -> supertype.toString().replaceAll("<.*|[\\w.]*\\.", ""))
                    .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
                    .forEach(supertype -> addWithSupertypes(supertype, hierarchy));
        }
    }

    private static boolean isConcrete(ClassTree type) {
        return type.getKind() == Tree.Kind.CLASS
                && !type.getModifiers().getFlags().contains(Modifier.ABSTRACT);
    }

    private static boolean has(ModifiersTree modifiers, String annotation) {
        return annotations(modifiers, annotation).findAny().isPresent();
    }

    private static List<String> tags(ModifiersTree modifiers) {
        return annotations(modifiers, "Tag")
                .<ExpressionTree>map(tag -> tag.getArguments().getFirst())
                .map(value -> value instanceof AssignmentTree named ? named.getExpression() : value)
                .map(value -> value.toString().replace("\"", ""))
                .toList();
    }

    private static Stream<? extends AnnotationTree> annotations(ModifiersTree modifiers, String name) {
        return modifiers.getAnnotations().stream()
                .filter(annotation -> ("." + annotation.getAnnotationType()).endsWith("." + name));
    }

    private static List<ClassTree> parse(Path folder) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (Stream<Path> files = Files.walk(folder);
                StandardJavaFileManager sources =
                        compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            List<Path> java = files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
            JavacTask task = (JavacTask) compiler.getTask(
                    null, sources, null, List.of("-proc:none"), null, sources.getJavaFileObjectsFromPaths(java));
            List<ClassTree> types = new ArrayList<>();
            for (CompilationUnitTree unit : task.parse()) {
                unit.getTypeDecls().stream()
                        .filter(ClassTree.class::isInstance)
                        .map(ClassTree.class::cast)
                        .forEach(types::add);
            }
            return types;
        }
    }
}
