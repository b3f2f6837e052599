// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import org.jspecify.annotations.Nullable;

/** Finds the error codes of the product in its sources. */
final class ErrorCodes {
    static final Pattern CODE = Pattern.compile("SM-(?!AREA-)[A-Z]+-\\d{3}(?!\\d)");

    private static final Pattern LITERAL =
            Pattern.compile("new ErrorCode\\(\\s*\"(" + CODE + ")\",\\s*ErrorKind\\.(\\w+)\\s*\\)");
    private static final Pattern COMPUTED = Pattern.compile("new ErrorCode\\(\\s*\"(?!" + CODE + "\")");

    private ErrorCodes() {}

    /** Every code that any source file or script spells out. */
    static Set<String> mentioned() {
        Set<String> codes = new TreeSet<>();
        for (Path source : Repository.sources()) {
            CODE.matcher(Repository.read(source))
                    .results()
                    .map(MatchResult::group)
                    .forEach(codes::add);
        }
        return codes;
    }

    /** One element for each {@code new ErrorCode("SM-…", ErrorKind.…)}. */
    static List<ErrorCode> literals() {
        return Repository.sources().stream()
                .flatMap(source -> LITERAL.matcher(Repository.read(source)).results())
                .map(match -> new ErrorCode(match.group(1), ErrorKind.valueOf(match.group(2))))
                .toList();
    }

    /** The codes that a class assembles from parts, as the router does for its error pages. They are read from its constants. */
    static List<ErrorCode> computed() throws ReflectiveOperationException {
        List<ErrorCode> codes = new ArrayList<>();
        for (Path source : Repository.sources()) {
            if (COMPUTED.matcher(Repository.read(source)).find()) {
                List<ErrorCode> found = constants(Class.forName(className(source)));
                if (found.isEmpty()) {
                    throw new AssertionError(
                            Repository.name(source) + " computes error codes but has no constant with one");
                }
                codes.addAll(found);
            }
        }
        return codes;
    }

    private static String className(Path source) {
        return Repository.name(source)
                .replaceFirst(".*/src/main/java/(.*)\\.java", "$1")
                .replace('/', '.');
    }

    private static List<ErrorCode> constants(Class<?> type) throws ReflectiveOperationException {
        List<ErrorCode> codes = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                collect(field.get(null), codes);
            }
        }
        return codes;
    }

    private static void collect(@Nullable Object value, List<ErrorCode> codes) throws ReflectiveOperationException {
        if (value instanceof ErrorCode code) {
            codes.add(code);
        } else if (value instanceof Record) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                Field field = value.getClass().getDeclaredField(component.getName());
                field.setAccessible(true);
                collect(field.get(value), codes);
            }
        }
    }
}
