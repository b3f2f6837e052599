// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;

/**
 * Classifies the annotations of an Ingress that were written for other ingress controllers or tools.
 *
 * <p>A guard is an annotation that restricts access. Routers cannot enforce it, so they refuse the Ingress's paths.
 * There is no complete list of controllers, so guards are recognized by the words in their names, in any domain except
 * those of known tools. A false match only blocks a path and reports why, while a missed guard would make the path
 * public.
 */
final class ForeignAnnotations {
    private static final Pattern OF_A_CONTROLLER = Pattern.compile(
            "[^/]*(ingress|nginx|haproxy|konghq|apisix|traefik|contour|higress|pomerium|zalando|citrix|f5\\.com|ngrok|cilium|istio|caddy)[^/]*/.*");
    /** Tools that annotate Ingresses but never handle their requests. */
    private static final Pattern OF_A_TOOL = Pattern.compile(
            "([^/]*\\.)?(cert-manager\\.io|helm\\.sh|argoproj\\.io|fluxcd\\.io|k14s\\.io|kyverno\\.io|gethomepage\\.dev|prometheus\\.io"
                    + "|(kubectl|app|external-dns\\.alpha)\\.kubernetes\\.io)/.*|checksum/.*");

    private static final Pattern GUARD = Pattern.compile(
            String.join(
                    "|",
                    "auth(?!ors?$)|jwt|oidc|openid|saml|ldap|htpasswd|password|login|api-?key|satisfy|credential(?!s)",
                    "(white|allow|black|deny|block)[-_]?list|source-?range|cidr|restrict|security-groups|client-?(cert|ca)|verif",
                    "snippet|middleware|plugin|modsec|coraza|app-protect|config-(backend|frontend)|(backend|frontend)-?config|skipper-|traffic-policy",
                    "\\b(sso|iap|acls?|m-?tls|waf(v2)?|policies|internal|private|access(?!-(log|control-(allow|max|expose))))\\b",
                    "(allow|deny|block)(ed)?-(ips?|users|groups|domains|idp|http-methods|any)|^(policy|allow|deny)$|^conditions\\.|tls\\.options"));
    private static final Pattern MISSPELLED_RULES = Pattern.compile("[^/]*state-?mesh[^/]*[/.](rules?|branch(es)?)");

    private final Map<String, String> annotations;

    ForeignAnnotations(Ingress ingress) {
        annotations = new TreeMap<>(ObjectMetadata.annotations(ingress));
        annotations.keySet().removeAll(List.of(Annotations.RULES, Annotations.BRANCHES));
        annotations.keySet().removeIf(OF_A_TOOL.asMatchPredicate());
    }

    /** Returns the annotations that appear to restrict access. */
    List<String> guards() {
        return annotations.keySet().stream().filter(this::isGuard).toList();
    }

    private boolean isGuard(String key) {
        String name = nameOf(key);
        String value = valueOf(key);
        boolean isSwitchedOff = (name.contains("enable") && value.equals("false"))
                || (name.equals("auth-type") && value.equals("none"));
        return (GUARD.matcher(name).find() && !isSwitchedOff)
                || (name.equals("scheme") && value.equals("internal"))
                || MISSPELLED_RULES.matcher(key.toLowerCase(Locale.ROOT)).matches();
    }

    /** The annotations of other controllers that routers do not apply. */
    List<String> ignored() {
        return annotations.keySet().stream()
                .filter(key -> OF_A_CONTROLLER.matcher(key).matches() && !asksForTls(key))
                .toList();
    }

    /** Whether the Ingress is meant to take only a part of the requests of another one. */
    boolean isCanary() {
        return annotations.keySet().stream()
                .anyMatch(key -> OF_A_CONTROLLER.matcher(key).matches()
                        && nameOf(key).equals("canary")
                        && valueOf(key).equals("true"));
    }

    boolean backendsSpeakTls() {
        return annotations.keySet().stream().anyMatch(this::asksForTls);
    }

    private boolean asksForTls(String key) {
        return switch (nameOf(key)) {
            case "backend-protocol" ->
                List.of("https", "grpcs", "h1-ssl", "h2-ssl").contains(valueOf(key));
            case "server-ssl", "secure-backends" -> valueOf(key).equals("true");
            default -> false;
        };
    }

    private static String nameOf(String key) {
        return key.substring(key.indexOf('/') + 1).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private String valueOf(String key) {
        return Objects.requireNonNullElse(annotations.get(key), "").strip().toLowerCase(Locale.ROOT);
    }
}
