// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.CharConversionException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.yaml.Encodings;
import net.statemesh.launcher.invitation.Invitation.Agent;
import net.statemesh.machine.Json;

/** An invitation as text. Its values go into files that root's programs read, so each is checked; no error shows the token. Pure. */
public final class InvitationJson {
    private static final int FORMAT = 1;
    private static final Set<String> FIELDS = Set.of(
            "format",
            "zone",
            "agent",
            "apiServer",
            "authority",
            "token",
            "expires",
            "rpc",
            "registry",
            "labels",
            "clusterDns",
            "signedKubelets");

    private InvitationJson() {}

    /** With the token's secret. */
    public static String write(Invitation invitation) {
        ObjectNode json = Json.object()
                .put("format", FORMAT)
                .put("zone", invitation.zone())
                .put("agent", invitation.agent().program())
                .put("apiServer", invitation.apiServer().toString())
                .put("authority", invitation.authority().pem())
                .put("token", invitation.token().revealed())
                .put("expires", invitation.expires().toString())
                .putPOJO("rpc", invitation.rpc())
                .put("registry", invitation.registry())
                .putPOJO("labels", new TreeMap<>(invitation.labels()))
                .putPOJO("clusterDns", invitation.clusterDns())
                .put("signedKubelets", invitation.signedKubelets());
        return json.toPrettyString();
    }

    static ZoneInvitation readAny(byte[] content) {
        Field root = new Field("", tree(content));
        Field format = root.child("format");
        double version = format.value().doubleValue();
        format.require(
                version == FORMAT || version == NodeInvitation.FORMAT,
                "1 or 2, and a later format needs a later StateMesh");
        return version == FORMAT ? read(content) : NodeInvitation.of(root);
    }

    static Invitation read(byte[] content) {
        Field root = new Field("", tree(content));
        requireKnown(root);
        Field rpc = root.child("rpc");
        rpc.require(!rpc.value().isEmpty(), "a list of one URL or more");
        Field registry = root.child("registry");
        return new Invitation(
                root.child("zone").text(Hostnames::isDnsLabel, "a name of a-z, 0-9 and -"),
                root.child("agent").parsed(InvitationJson::agent, "kubelet or k3s"),
                root.child("apiServer").parsed(text -> Addresses.url(text, "https"), "https://HOST:PORT"),
                root.child("authority").parsed(ClusterAuthority::parse, "a certificate in PEM"),
                BootstrapToken.parse(root.child("token").value().asText())
                        .orElseThrow(
                                () -> malformed(
                                        "token is missing or damaged; it must have 6 and 16 characters of a-z and 0-9 with a dot between them")),
                root.child("expires").parsed(InvitationJson::instant, "a time such as 2030-01-31T12:00:00Z"),
                rpc.list(each -> each.parsed(text -> Addresses.url(text, "http", "https"), "http(s)://HOST:PORT")),
                registry.isAbsent()
                        ? ""
                        : registry.text(text -> text.isEmpty() || Addresses.isRegistry(text), "HOST:PORT"),
                labels(root.child("labels")),
                root.child("clusterDns")
                        .list(each -> each.text(text -> Addresses.ip(text).isPresent(), "an IP address")),
                root.child("signedKubelets").flag());
    }

    static StateMeshException malformed(String problem) {
        return new StateMeshException(
                InvitationErrors.MALFORMED,
                "the invitation cannot be used: " + problem + ".",
                List.of(),
                List.of(
                        "copy the whole file again, or ask the zone's administrator for a new one: statemesh zone invite"));
    }

    private static JsonNode tree(byte[] content) {
        try {
            // mail and chat indent with spaces that do not break
            JsonNode tree = Json.strict().readTree(Encodings.text(content).replace('\u00A0', ' '));
            if (!tree.isObject()) {
                throw malformed(tree.isMissingNode() ? "it is empty" : "it is not a JSON object");
            }
            return tree;
        } catch (CharConversionException e) {
            throw malformed(String.valueOf(e.getMessage()));
        } catch (JacksonException e) {
            // the parser's own words quote what it read
            throw malformed("its JSON is malformed"
                    + (e.getLocation() == null
                            ? ""
                            : " in line " + e.getLocation().getLineNr() + ", column "
                                    + e.getLocation().getColumnNr()));
        }
    }

    private static void requireKnown(Field root) {
        Field format = root.child("format");
        format.require(
                format.value().isNumber() && format.value().doubleValue() == FORMAT,
                FORMAT + ", and a later format needs a later StateMesh");
        requireOnly(root, FIELDS);
    }

    static void requireOnly(Field root, Set<String> known) {
        for (Map.Entry<String, JsonNode> field : root.value().properties()) {
            if (!known.contains(field.getKey())) {
                throw malformed("there is no field '" + field.getKey() + "'; the accepted values are "
                        + known.stream().sorted().collect(Collectors.joining(", ")));
            }
        }
    }

    private static Map<String, String> labels(Field labels) {
        labels.require(labels.isAbsent() || labels.value().isObject(), "an object");
        return labels.value()
                .propertyStream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toMap(
                        key -> key,
                        key -> labels.child(key)
                                .text(
                                        value -> NodeLabels.isOwn(key, value),
                                        "a label that a kubelet may give itself")));
    }

    private static Optional<Agent> agent(String text) {
        return Stream.of(Agent.values())
                .filter(agent -> agent.program().equals(text))
                .findFirst();
    }

    static Optional<Instant> instant(String text) {
        try {
            return Optional.of(Instant.parse(text.replace(' ', 'T'))); // RFC 3339, 5.6 allows both
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
