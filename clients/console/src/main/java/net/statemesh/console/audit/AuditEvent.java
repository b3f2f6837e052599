// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.access.AuditTrail;

/**
 * A successful change, or a command in a pod, from a Kubernetes audit log. Pure.
 *
 * @param namespace empty for a cluster-scoped object
 */
public record AuditEvent(String namespace, AuditTrail.Entry entry) {
    private static final Set<String> WRITES = Set.of("create", "update", "patch");
    private static final Set<String> DELETIONS = Set.of("delete", "deletecollection");
    private static final Set<String> STREAMS = Set.of("exec", "attach", "portforward");
    private static final Set<String> PERIODIC = Set.of("events", "leases");
    private static final Set<String> REVIEWS = Set.of("authentication.k8s.io", "authorization.k8s.io");
    private static final Pattern COMPONENT = Pattern.compile(
            "statemesh:.*|system:(?!serviceaccount:).*|system:serviceaccount:(kube-system|statemesh-system):.*");
    /** A patch can create an object too. */
    private static final int HTTP_CREATED = 201;

    private static final int MAX_CHARS = 253;

    /**
     * Whether a user's requests belong in the trail. The zone's components are left out, because their many requests
     * follow from those of users.
     */
    public static boolean isAudited(String username) {
        return !COMPONENT.matcher(UserNames.display(username)).matches();
    }

    /** Whether such a request enters a pod, or changes something other than Events and Leases. */
    public static boolean isAudited(String verb, String group, String resource, String subresource) {
        return STREAMS.contains(subresource)
                || ((WRITES.contains(verb) || DELETIONS.contains(verb))
                        && !PERIODIC.contains(resource)
                        && !REVIEWS.contains(group));
    }

    public static boolean isStream(String subresource) {
        return STREAMS.contains(subresource);
    }

    /** Refused requests are left out, because anyone could flood another project's trail with them. */
    static Optional<AuditEvent> of(JsonNode event) {
        JsonNode object = event.path("objectRef");
        String verb = event.path("verb").asText();
        String resource = object.path("resource").asText();
        String subresource = object.path("subresource").asText();
        String user = event.at("/impersonatedUser/username")
                .asText(event.at("/user/username").asText());
        boolean isStream = STREAMS.contains(subresource);
        int status = event.at("/responseStatus/code").asInt();
        if (!isAudited(user)
                || !isAudited(verb, object.path("apiGroup").asText(), resource, subresource)
                || !event.path("stage").asText().equals(isStream ? "ResponseStarted" : "ResponseComplete")
                || !(status == 101 || status / 100 == 2)
                || (WRITES.contains(verb)
                        && subresource.isEmpty()
                        && isDryRun(event.path("requestURI").asText()))) {
            return Optional.empty();
        }
        return Optional.of(new AuditEvent(
                object.path("namespace").asText(),
                new AuditTrail.Entry(
                        printable(event.path("auditID").asText()),
                        Instant.parse(event.path("requestReceivedTimestamp").asText()),
                        printable(UserNames.display(user)),
                        isStream ? subresource : status == HTTP_CREATED ? "create" : verb,
                        printable(isStream || subresource.isEmpty() ? resource : resource + "/" + subresource),
                        printable(object.path("name").asText()))));
    }

    /** Only a query that every server reads as a dry run counts, so that no spelling hides a real change. */
    private static boolean isDryRun(String uri) {
        return uri.matches("[^?#]*\\?[\\w=&.-]*")
                && List.of(uri.substring(uri.indexOf('?') + 1).split("&", -1)).contains("dryRun=All");
    }

    /** Names can contain terminal escape sequences, and clients choose the audit ID. */
    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_CHARS)).replaceAll("[^ -~]", "?");
    }
}
