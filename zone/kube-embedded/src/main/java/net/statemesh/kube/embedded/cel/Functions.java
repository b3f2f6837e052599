// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Collects extension functions, each with its declaration for the type checker and its implementation for the runtime.
 */
final class Functions {
    /** A CEL type with the Java class of its values. */
    record Operand<T>(CelType cel, Class<T> java) {
        static <T> Operand<T> opaque(String name, Class<T> java) {
            return new Operand<>(OpaqueType.create(name), java);
        }
    }

    static final Operand<String> STRING = new Operand<>(SimpleType.STRING, String.class);
    static final Operand<Long> INT = new Operand<>(SimpleType.INT, Long.class);
    static final CelType STRINGS = ListType.create(SimpleType.STRING);

    private final Map<String, List<CelOverloadDecl>> declarations = new LinkedHashMap<>();
    private final Map<String, List<CelFunctionBinding>> bindings = new LinkedHashMap<>();

    /** {@code name(a)}. */
    <A> void global(String name, Operand<A> a, CelType result, Function<A, Object> body) {
        add(name, false, List.of(a), result, args -> body.apply(a.java().cast(args[0])));
    }

    /** {@code a.name()}. */
    <A> void member(String name, Operand<A> a, CelType result, Function<A, Object> body) {
        add(name, true, List.of(a), result, args -> body.apply(a.java().cast(args[0])));
    }

    /** {@code a.name(b)}. */
    <A, B> void member(String name, Operand<A> a, Operand<B> b, CelType result, BiFunction<A, B, Object> body) {
        add(
                name,
                true,
                List.of(a, b),
                result,
                args -> body.apply(a.java().cast(args[0]), b.java().cast(args[1])));
    }

    /**
     * The pair {@code name(text)}, which fails for invalid text, and {@code testName(text)}, which says whether it
     * would.
     */
    <T> void parser(String name, String testName, Operand<T> type, Function<String, Optional<T>> parse) {
        global(
                name,
                STRING,
                type.cel(),
                text -> parse.apply(text)
                        .orElseThrow(() -> new IllegalArgumentException('"' + text + "\" is not a valid " + name)));
        global(testName, STRING, SimpleType.BOOL, text -> parse.apply(text).isPresent());
    }

    @SuppressWarnings("Immutable") // the bodies are pure functions
    void add(
            String name,
            boolean isMember,
            List<Operand<?>> parameters,
            CelType result,
            Function<Object[], Object> body) {
        List<CelOverloadDecl> overloads = declarations.computeIfAbsent(name, _ -> new ArrayList<>());
        String id = "kubernetes_" + name + "_" + overloads.size();
        List<CelType> types = parameters.stream().map(Operand::cel).toList();
        overloads.add(
                isMember
                        ? CelOverloadDecl.newMemberOverload(id, result, types)
                        : CelOverloadDecl.newGlobalOverload(id, result, types));
        bindings.computeIfAbsent(name, _ -> new ArrayList<>())
                .add(CelFunctionBinding.from(
                        id, parameters.stream().<Class<?>>map(Operand::java).toList(), body::apply));
    }

    List<CelFunctionDecl> declarations() {
        return declarations.entrySet().stream()
                .map(each -> CelFunctionDecl.newFunctionDeclaration(each.getKey(), each.getValue()))
                .toList();
    }

    List<CelFunctionBinding> bindings() {
        return bindings.entrySet().stream()
                .flatMap(each -> CelFunctionBinding.fromOverloads(each.getKey(), each.getValue()).stream())
                .toList();
    }
}
