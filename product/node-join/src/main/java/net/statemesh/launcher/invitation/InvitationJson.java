// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.CharConversionException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.yaml.Encodings;
import net.statemesh.machine.Json;

/** An invitation as text. Its values go into files that root's programs read, so each is checked; no error shows the token. Pure. */
final class InvitationJson {
    /** Earlier releases invited machines to existing clusters with this format. */
    private static final int EXISTING_CLUSTER_FORMAT = 1;

    private InvitationJson() {}

    static NodeInvitation read(byte[] content) {
        Field root = new Field("", tree(content));
        Field format = root.child("format");
        double version = format.value().doubleValue();
        if (version == EXISTING_CLUSTER_FORMAT) {
            throw new StateMeshException(
                    InvitationErrors.NO_INVITATIONS,
                    "this invitation is for a zone on an existing cluster, which no longer takes invited machines.",
                    "a machine that has already joined keeps running, and can leave: statemesh node leave",
                    "to invite machines, the administrator builds a zone with: statemesh zone create");
        }
        format.require(version == NodeInvitation.FORMAT, "2, and a later format needs a later StateMesh");
        return NodeInvitation.of(root);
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

    static void requireOnly(Field root, Set<String> known) {
        for (Map.Entry<String, JsonNode> field : root.value().properties()) {
            if (!known.contains(field.getKey())) {
                throw malformed("there is no field '" + field.getKey() + "'; the accepted values are "
                        + known.stream().sorted().collect(Collectors.joining(", ")));
            }
        }
    }

    static Optional<Instant> instant(String text) {
        try {
            return Optional.of(Instant.parse(text.replace(' ', 'T'))); // RFC 3339, 5.6 allows both
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
