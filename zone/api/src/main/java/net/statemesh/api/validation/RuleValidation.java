// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.AddressRange;
import net.statemesh.api.route.Cors;
import net.statemesh.api.route.HeaderRules;
import net.statemesh.api.route.Redirect;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import net.statemesh.api.route.TrafficLimits;
import org.jspecify.annotations.Nullable;

/** Validates {@link RouteRules}. Routers validate too, because they write these values into HTTP messages. */
public final class RuleValidation {
    /** The limit on an application's rules as JSON, which every router keeps in memory, and on each rule annotation. */
    public static final int MAX_CHARS = 64 << 10;
    /** The limit on the lines that one {@link HeaderRules} sets and adds. CORS lines do not count. */
    public static final int MAX_HEADER_CHARS = 8 << 10;

    private static final Pattern TOKEN = Pattern.compile("[-!#$%&'*+.^_`|~0-9A-Za-z]{1,64}");
    private static final Pattern VALUE = Pattern.compile("[ -~]*");
    private static final Pattern HOST = Pattern.compile("\\w[-\\w.]*(:\\d+)?");
    private static final Pattern PATH = Pattern.compile("/[!-~&&[^?#\\\\]]{0,1023}");
    private static final Pattern TARGET = Pattern.compile("(https?://[^/]|/(?![/\\\\]))[!-~&&[^?#]]{0,1023}");
    private static final Pattern ORIGIN = Pattern.compile("\\*|[a-z][-a-z0-9+.]*://(\\*\\.)?[-a-z0-9._]+(:\\d+)?");
    private static final Pattern PAGE = Pattern.compile("[45](\\d\\d|xx)|" + RouteRules.MAINTENANCE);
    /** A bcrypt cost above 12 would keep a router busy for seconds. */
    private static final Pattern USER =
            Pattern.compile("[!-~&&[^:]]{1,64}:\\$2[aby]\\$(0[4-9]|1[0-2])\\$[./A-Za-z0-9]{53}");
    /** Headers that frame a message or are set by the router. */
    private static final Pattern RESERVED = Pattern.compile(
            "content-length|transfer-encoding|connection|keep-alive|proxy-connection|te|trailer|upgrade|expect"
                    + "|x-request-id|x-forwarded-(for|proto|host|port|user|client-subject)",
            Pattern.CASE_INSENSITIVE);

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final List<String> FOR_ALL_PROTOCOLS = List.of("public", "allowFrom", "limits", "timeoutSeconds");

    private final Violations violations = new Violations();

    private RuleValidation() {}

    /** Returns all violations. {@code field} is the path of the rules in their object. */
    public static List<Violation> check(String field, RouteRules rules, Entrypoint.Protocol protocol) {
        RuleValidation validation = new RuleValidation();
        validation.fit(field, rules, protocol);
        validation.guards(field, rules);
        validation.numbers(field, rules);
        validation.headers(field + ".requestHeaders", rules.requestHeaders());
        validation.headers(field + ".responseHeaders", rules.responseHeaders());
        validation.cors(field + ".cors", rules.cors());
        validation.places(field, rules);
        return validation.violations.list();
    }

    /** Throws IllegalArgumentException for the first violation. */
    public static void require(RouteRules rules, Entrypoint.Protocol protocol) {
        List<Violation> wrong = check("rules", rules, protocol);
        if (!wrong.isEmpty()) {
            throw new IllegalArgumentException(wrong.getFirst().sentence());
        }
    }

    private void fit(String field, RouteRules rules, Entrypoint.Protocol protocol) {
        for (Map.Entry<String, JsonNode> rule : RulesJson.tree(rules).properties()) {
            String name = rule.getKey();
            boolean fits = FOR_ALL_PROTOCOLS.contains(name)
                    || switch (protocol) {
                        case HTTP -> !name.equals("maxAmplification");
                        case TCP -> name.equals("clientAuthority");
                        case PASSTHROUGH, RAWTCP -> false;
                        case UDP -> name.equals("maxAmplification");
                    };
            violations.require(fits, field, name, "a rule that works with the protocol " + protocol.word());
        }
    }

    private void guards(String field, RouteRules rules) {
        for (String range : rules.allowFrom()) {
            violations.require(
                    AddressRange.parse(range).isPresent(),
                    field + ".allowFrom",
                    range,
                    "an address, or a range such as 192.0.2.0/24 or 2001:db8::/32");
        }
        for (int i = 0; i < rules.basicAuth().size(); i++) {
            // Do not echo the value, which may be a plain password.
            violations.require(
                    USER.matcher(rules.basicAuth().get(i)).matches(),
                    field + ".basicAuth[" + i + "]",
                    "…",
                    "a line of htpasswd -nB USER: bcrypt, with a cost of 12 at most");
        }
        String authority = rules.clientAuthority();
        violations.require(
                authority == null
                        || (!authority.contains("PRIVATE KEY")
                                && !authorities(authority).isEmpty()),
                field + ".clientAuthority",
                "…",
                "certificates in PEM form, and no key");
    }

    /** Parses PEM CA certificates. Returns an empty list for invalid input. */
    public static List<X509Certificate> authorities(String pem) {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException _) {
            return List.of();
        }
    }

    private void numbers(String field, RouteRules rules) {
        within(field + ".timeoutSeconds", rules.timeoutSeconds(), 1, RouteRules.MAX_TIMEOUT_SECONDS);
        within(field + ".maxBodyBytes", rules.maxBodyBytes(), 0, Long.MAX_VALUE);
        TrafficLimits limits = rules.limits();
        if (limits != null) {
            String at = field + ".limits.";
            within(at + "perSecond", limits.perSecond(), 1, TrafficLimits.MAX_COUNT);
            within(at + "perMinute", limits.perMinute(), 1, TrafficLimits.MAX_COUNT);
            within(at + "burst", limits.burst(), 1, TrafficLimits.MAX_COUNT);
            within(at + "totalPerSecond", limits.totalPerSecond(), 1, TrafficLimits.MAX_COUNT);
            within(at + "bytesPerSecond", limits.bytesPerSecond(), TrafficLimits.MIN_BYTES_PER_SECOND, Long.MAX_VALUE);
            violations.require(
                    limits.perSecond() == null || limits.perMinute() == null,
                    at + "perMinute",
                    limits.perMinute(),
                    "one of perSecond and perMinute");
            violations.require(
                    limits.burst() == null || limits.perSecond() != null || limits.perMinute() != null,
                    at + "burst",
                    limits.burst(),
                    "a burst together with perSecond or perMinute");
        }
    }

    private void within(String field, @Nullable Number value, long least, long most) {
        violations.require(
                value == null || (value.longValue() >= least && value.longValue() <= most),
                field,
                value,
                least + (most == Long.MAX_VALUE ? " or more" : " to " + most));
    }

    private void headers(String field, @Nullable HeaderRules rules) {
        if (rules == null) {
            return;
        }
        Stream.of(rules.set().keySet(), rules.add().keySet(), rules.remove())
                .flatMap(Collection::stream)
                .forEach(name -> violations.require(
                        TOKEN.matcher(name).matches()
                                && !RESERVED.matcher(name.replace('_', '-')).matches()
                                && (!name.equalsIgnoreCase("host")
                                        || rules.set().containsKey(name)),
                        field,
                        name,
                        "the name of a header that neither frames the message nor is written by the router"));
        violations.require(
                Stream.concat(rules.set().keySet().stream(), rules.add().keySet().stream())
                                .filter("host"::equalsIgnoreCase)
                                .count()
                        <= 1,
                field,
                "Host",
                "a single Host header");
        int chars = 0;
        for (Map<String, String> lines : List.of(rules.set(), rules.add())) {
            for (Map.Entry<String, String> line : lines.entrySet()) {
                String value = Objects.requireNonNullElse(line.getValue(), "\n");
                boolean isHost = line.getKey().equalsIgnoreCase("host");
                matches(
                        isHost ? HOST : VALUE,
                        field + "." + line.getKey(),
                        value,
                        isHost ? "a host" : "one line of ASCII");
                chars += line.getKey().length() + value.length() + ": \r\n".length();
            }
        }
        violations.require(chars <= MAX_HEADER_CHARS, field, chars + " characters", MAX_HEADER_CHARS + " at most");
        within(field, rules.set().size() + rules.add().size(), 0, RouteRules.MAX_ITEMS);
    }

    private void cors(String field, @Nullable Cors cors) {
        if (cors == null) {
            return;
        }
        violations.require(!cors.origins().isEmpty(), field + ".origins", "", "one origin or more");
        within(field + ".maxAgeSeconds", cors.maxAgeSeconds(), 0, Integer.MAX_VALUE);
        cors.origins()
                .forEach(origin -> matches(
                        ORIGIN,
                        field + ".origins",
                        origin,
                        "https://shop.example or https://*.shop.example, in lower case and without a path; or *"));
        violations.require(
                !Boolean.TRUE.equals(cors.credentials()) || !cors.origins().contains("*"),
                field + ".origins",
                "*",
                "named origins where credentials is true, or every site could act as your visitors");
        for (List<String> names : List.of(cors.methods(), cors.headers(), cors.exposeHeaders())) {
            names.forEach(name -> matches(TOKEN, field, name, "one name of a method or header in each item"));
            within(field, names.size(), 0, RouteRules.MAX_ITEMS);
        }
    }

    private void places(String field, RouteRules rules) {
        if (rules.rewritePath() != null) {
            matches(PATH, field + ".rewritePath", rules.rewritePath(), "a path in ASCII, without a query");
        }
        Redirect redirect = rules.redirect();
        if (redirect != null) {
            matches(
                    TARGET,
                    field + ".redirect.to",
                    Objects.requireNonNullElse(redirect.to(), ""),
                    "https://HOST/PATH or /PATH in ASCII, without a query");
            violations.require(
                    redirect.status() == null || REDIRECTS.contains(redirect.status()),
                    field + ".redirect.status",
                    redirect.status(),
                    "301, 302, 303, 307 or 308");
        }
        rules.pages()
                .keySet()
                .forEach(key ->
                        matches(PAGE, field + ".pages", key, "a status from 400 to 599, 4xx, 5xx or maintenance"));
    }

    private void matches(Pattern form, String field, String value, String accepted) {
        violations.require(form.matcher(value).matches() && VALUE.matcher(value).matches(), field, value, accepted);
    }
}
