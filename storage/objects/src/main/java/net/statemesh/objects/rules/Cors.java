// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Xml;

/** A bucket's rules for cross-origin requests of browsers. */
public record Cors(List<Rule> rules) {
    public static final String ROOT = "CORSConfiguration";
    public static final Cors NONE = new Cors(List.of());

    private static final int MAX_RULES = 100;
    private static final List<String> METHODS = List.of("GET", "PUT", "POST", "DELETE", "HEAD");

    /** The maximum age is -1 if the rule sets none. */
    public record Rule(
            List<String> origins,
            List<String> methods,
            List<String> headers,
            List<String> exposed,
            long maxAgeSeconds) {
        private boolean allowsHeader(String header) {
            return headers.stream()
                    .anyMatch(pattern ->
                            Wildcard.matches(pattern.toLowerCase(Locale.ROOT), header.toLowerCase(Locale.ROOT)));
        }
    }

    public static Cors parse(Xml document) {
        List<Xml> rules = document.only("CORSRule").all("CORSRule");
        if (rules.isEmpty() || rules.size() > MAX_RULES) {
            throw S3Error.MALFORMED_XML.with("A CORS configuration has 1 to " + MAX_RULES + " rules.");
        }
        return new Cors(rules.stream().map(Cors::rule).toList());
    }

    private static Rule rule(Xml xml) {
        xml.only("ID", "AllowedOrigin", "AllowedMethod", "AllowedHeader", "ExposeHeader", "MaxAgeSeconds");
        Rule rule = new Rule(
                values(xml, "AllowedOrigin"),
                values(xml, "AllowedMethod"),
                values(xml, "AllowedHeader"),
                values(xml, "ExposeHeader"),
                xml.numberOf("MaxAgeSeconds", 0, Integer.MAX_VALUE, -1));
        if (rule.origins.isEmpty() || rule.methods.isEmpty()) {
            throw S3Error.MALFORMED_XML.with("A CORS rule needs an AllowedOrigin and an AllowedMethod.");
        }
        if (!METHODS.containsAll(rule.methods)) {
            throw S3Error.INVALID_REQUEST.with(
                    "AllowedMethod is " + rule.methods + ", but only " + METHODS + " are allowed.");
        }
        return rule;
    }

    private static List<String> values(Xml rule, String name) {
        List<String> values = rule.texts(name).stream().map(String::strip).toList();
        for (String value : values) {
            if (!value.matches("[!-~]{1,256}") || value.indexOf('*') != value.lastIndexOf('*')) {
                throw S3Error.INVALID_REQUEST.with(
                        name + " is '" + value + "', but must be printable ASCII with at most one *.");
            }
        }
        return values;
    }

    /** Returns the first rule that allows the request. */
    public Optional<Rule> match(String origin, String method, List<String> headers) {
        return rules.stream()
                .filter(rule -> rule.methods.contains(method))
                .filter(rule -> rule.origins.stream().anyMatch(pattern -> Wildcard.matches(pattern, origin)))
                .filter(rule -> headers.stream().allMatch(rule::allowsHeader))
                .findFirst();
    }
}
