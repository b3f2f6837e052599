// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import static net.statemesh.kube.embedded.cel.Functions.INT;
import static net.statemesh.kube.embedded.cel.Functions.STRING;
import static net.statemesh.kube.embedded.cel.Functions.STRINGS;

import com.google.re2j.Matcher;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.kube.embedded.cel.Functions.Operand;
import net.statemesh.kube.embedded.rules.Names;
import net.statemesh.kube.embedded.schema.RegularExpressions;
import net.statemesh.kube.embedded.schema.StringFormats;
import net.statemesh.kube.embedded.status.Cause;

/**
 * Kubernetes' regex library ({@code find}, {@code findAll}) and its named formats
 * ({@code format.dns1123Label().validate(text)}).
 */
final class TextFunctions {
    private static final Operand<Format> FORMAT = Operand.opaque("kubernetes.NamedFormat", Format.class);
    private static final Map<String, Format> FORMATS = Map.ofEntries(
            name("dns1123Label", Names::label),
            name("dns1123Subdomain", Names::subdomain),
            name("dns1035Label", Names::label1035),
            name("dns1123LabelPrefix", (field, text) -> Names.label(field, completed(text))),
            name("dns1123SubdomainPrefix", (field, text) -> Names.subdomain(field, completed(text))),
            name("dns1035LabelPrefix", (field, text) -> Names.label1035(field, completed(text))),
            name("qualifiedName", Names::qualifiedName),
            name("labelValue", Names::labelValue),
            format("uri", text -> UrlFunctions.parse(text).isPresent()),
            format("uuid", text -> StringFormats.isValid("uuid", text)),
            format("byte", text -> StringFormats.isValid("byte", text)),
            format("date", text -> StringFormats.isValid("date", text)),
            format("datetime", text -> StringFormats.isValid("date-time", text)));

    /** Says what is wrong with a string, if anything. */
    private record Format(Function<String, Optional<String>> problem) {}

    private TextFunctions() {}

    static void addTo(Functions functions) {
        functions.member(
                "find",
                STRING,
                STRING,
                SimpleType.STRING,
                (text, regex) -> findAll(text, regex, 1).stream().findFirst().orElse(""));
        functions.member("findAll", STRING, STRING, STRINGS, (text, regex) -> findAll(text, regex, -1));
        functions.add(
                "findAll",
                true,
                List.of(STRING, STRING, INT),
                STRINGS,
                args -> findAll((String) args[0], (String) args[1], (Long) args[2]));

        FORMATS.forEach((name, format) -> functions.add("format." + name, false, List.of(), FORMAT.cel(), _ -> format));
        functions.global(
                "format.named",
                STRING,
                OptionalType.create(FORMAT.cel()),
                name -> Optional.ofNullable(FORMATS.get(name)));
        functions.member(
                "validate",
                FORMAT,
                STRING,
                OptionalType.create(STRINGS),
                (format, text) -> format.problem().apply(text).map(List::of));
    }

    /** A negative limit means all matches. */
    private static List<String> findAll(String text, String regex, long limit) {
        List<String> found = new ArrayList<>();
        Matcher matcher = RegularExpressions.compile(regex).matcher(text);
        while (found.size() != limit && matcher.find()) {
            found.add(matcher.group());
        }
        return found;
    }

    /** The prefix of a generated name may end with a dash. */
    private static String completed(String prefix) {
        return prefix.length() > 1 ? prefix.replaceFirst("-$", "a") : prefix;
    }

    private static Map.Entry<String, Format> name(String name, BiFunction<String, String, Optional<Cause>> check) {
        return Map.entry(name, new Format(text -> check.apply("", text).map(Cause::message)));
    }

    private static Map.Entry<String, Format> format(String name, Predicate<String> isValid) {
        return Map.entry(
                name, new Format(text -> isValid.test(text) ? Optional.empty() : Optional.of("invalid " + name)));
    }
}
