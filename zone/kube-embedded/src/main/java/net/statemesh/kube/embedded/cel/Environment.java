// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.extensions.CelListsExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.CelStandardFunctions.StandardFunction;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CEL language as Kubernetes configures it. Loading this class loads the CEL library, which a zone without rules
 * never does.
 */
final class Environment {
    static final String SELF = "self";
    static final String OLD_SELF = "oldSelf";

    private static final CelOptions OPTIONS = CelOptions.current()
            .enableHeterogeneousNumericComparisons(true)
            .enableOptionalSyntax(true)
            .build();
    private static final Functions FUNCTIONS = functions();
    /** Omits {@code lists.range}, which allocates before the cost limit can see it. */
    private static final CelListsExtensions LISTS =
            CelExtensions.lists(EnumSet.complementOf(EnumSet.of(CelListsExtensions.Function.RANGE)));

    private static final CelRuntime RUNTIME = CelRuntimeFactory.plannerRuntimeBuilder()
            .setOptions(OPTIONS)
            .setStandardFunctions(CelStandardFunctions.newBuilder()
                    .excludeFunctions(StandardFunction.EQUALS, StandardFunction.NOT_EQUALS)
                    .build())
            .addFunctionBindings(CelFunctionBinding.fromOverloads(
                    "_==_", CelFunctionBinding.from("equals", Object.class, Object.class, Equality::equal)))
            .addFunctionBindings(CelFunctionBinding.fromOverloads(
                    "_!=_",
                    CelFunctionBinding.from("not_equals", Object.class, Object.class, (a, b) -> !Equality.equal(a, b))))
            .addFunctionBindings(FUNCTIONS.bindings())
            .addLibraries(
                    CelExtensions.strings(),
                    CelExtensions.sets(),
                    CelExtensions.optional(),
                    CelExtensions.comprehensions(),
                    LISTS)
            .build();

    private Environment() {}

    /** A type checker for the rules of one schema node. */
    static CelCompiler compiler(Map<String, CelType> structs, CelType self, boolean isOldSelfOptional) {
        return language()
                .setTypeProvider(new Structs(structs))
                .addVar(SELF, self)
                .addVar(OLD_SELF, isOldSelfOptional ? OptionalType.create(self) : self)
                .build();
    }

    /** A compiler for expressions whose variables have no schema. */
    static CelCompiler compiler(Stream<String> variables) {
        CelCompilerBuilder builder = language();
        variables.forEach(name -> builder.addVar(name, SimpleType.DYN));
        return builder.build();
    }

    private static CelCompilerBuilder language() {
        return CelCompilerFactory.standardCelCompilerBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addLibraries(
                        CelExtensions.strings(),
                        CelExtensions.sets(),
                        CelExtensions.optional(),
                        CelExtensions.comprehensions(),
                        LISTS)
                .addFunctionDeclarations(FUNCTIONS.declarations());
    }

    static CelRuntime.Program program(CelAbstractSyntaxTree checked) throws CelEvaluationException {
        return RUNTIME.createProgram(checked);
    }

    private static Functions functions() {
        Functions functions = new Functions();
        ListFunctions.addTo(functions);
        TextFunctions.addTo(functions);
        UrlFunctions.addTo(functions);
        QuantityFunctions.addTo(functions);
        NetworkFunctions.addTo(functions);
        return functions;
    }

    @SuppressWarnings("Immutable") // the map is complete before the first rule is compiled
    private record Structs(Map<String, CelType> byName) implements CelTypeProvider {
        @Override
        public ImmutableCollection<CelType> types() {
            return ImmutableList.copyOf(byName.values());
        }

        @Override
        public Optional<CelType> findType(String name) {
            return Optional.ofNullable(byName.get(name));
        }
    }
}
