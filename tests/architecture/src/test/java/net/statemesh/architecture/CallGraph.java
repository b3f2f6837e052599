// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The code that can run once some classes are in use, by rapid type analysis (Bacon and Sweeney, 1996): an instance method counts only
 * if reachable code creates an object that has it.
 */
final class CallGraph {
    private final JavaClasses classes;
    private final Map<JavaCodeUnit, String> reached = new LinkedHashMap<>();
    private final Deque<JavaCodeUnit> pending = new ArrayDeque<>();
    private final Set<JavaClass> created = new HashSet<>();
    private final Set<String> called = new HashSet<>();

    CallGraph(JavaClasses classes, Predicate<JavaClass> isRoot) {
        this.classes = classes;
        classes.stream()
                .filter(isRoot)
                .forEach(root -> root.getCodeUnits().forEach(unit -> reach(unit, root.getSimpleName())));
        while (!pending.isEmpty()) {
            while (!pending.isEmpty()) {
                follow(pending.pop());
            }
            List.copyOf(created).forEach(this::dispatch);
        }
    }

    /** Maps each class that makes a matching call to an example, with the way there. */
    Map<String, String> callers(Predicate<JavaAccess<?>> matches) {
        Map<String, String> found = new TreeMap<>();
        reached.forEach((unit, way) -> calls(unit)
                .filter(matches)
                .forEach(call -> found.putIfAbsent(
                        unit.getOwner().getSimpleName(),
                        way + " > " + call.getTarget().getFullName())));
        return found;
    }

    private void follow(JavaCodeUnit unit) {
        unit.getFieldAccesses().forEach(access -> initialize(access.getTargetOwner(), unit));
        calls(unit)
                .filter(call -> classes.contain(call.getTargetOwner().getName()))
                .forEach(call -> {
                    initialize(call.getTargetOwner(), unit);
                    called.add(call.getTargetOwner().getName() + "." + call.getName());
                    call.getTarget().resolveMember().ifPresent(target -> {
                        // Jackson creates records by reflection.
                        if (target.isConstructor() || target.getOwner().isRecord()) {
                            created.add(target.getOwner());
                        }
                        if (target.isConstructor()
                                || target.getOwner().isInterface()
                                || target.getModifiers().contains(JavaModifier.STATIC)) {
                            reach(target, reached.get(unit));
                        }
                    });
                });
    }

    /** A library can call every method that overrides one of its own. */
    private void dispatch(JavaClass type) {
        Set<JavaClass> types = type.getAllClassesSelfIsAssignableTo();
        type.getAllMethods().stream()
                .filter(method -> types.stream()
                        .anyMatch(each -> classes.contain(each.getName())
                                ? called.contains(each.getName() + "." + method.getName())
                                : each.getMethods().stream()
                                        .anyMatch(other -> other.getName().equals(method.getName()))))
                .forEach(method -> reach(method, "an instance of " + type.getSimpleName()));
    }

    private void initialize(JavaClass type, JavaCodeUnit user) {
        type.getStaticInitializer().ifPresent(initializer -> reach(initializer, reached.get(user)));
    }

    private void reach(JavaCodeUnit unit, String way) {
        if (classes.contain(unit.getOwner().getName())
                && reached.putIfAbsent(unit, way + " > " + unit.getOwner().getSimpleName() + "." + unit.getName())
                        == null) {
            pending.add(unit);
        }
    }

    private static Stream<JavaCodeUnitAccess<?>> calls(JavaCodeUnit unit) {
        return Stream.concat(unit.getCallsFromSelf().stream(), unit.getCodeUnitReferencesFromSelf().stream());
    }
}
