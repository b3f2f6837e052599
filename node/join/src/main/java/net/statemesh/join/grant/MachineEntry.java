// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.membership.WireGuardKey;

/**
 * The ConfigMap of one machine. A node's entry gets terms when it is invited, a grant when it enrolls, and then a
 * revocation; a new invitation resets it. A control machine's entry has no terms. Changed copies keep the resource
 * version, so every write is a compare-and-set. Pure.
 */
public record MachineEntry(ConfigMap stored) {
    /** The label of all entries. Its value is the version of their format. */
    static final String FORMAT_LABEL = "grant.statemesh.net/format";
    /** Lets the API server find the entry that has a WireGuard key. */
    static final String KEY_LABEL = "grant.statemesh.net/wireguard-key";

    /** The label of an edge machine's entry. Its value is the machine's public address. */
    static final String EDGE_LABEL = "grant.statemesh.net/edge-address";

    private static final String TERMS = "terms";
    private static final String GRANT = "grant";
    private static final String REVOCATION = "revocation";

    /** When and why a machine lost its place in the zone. */
    public record Revocation(Instant time, String reason) {}

    static MachineEntry named(String name) {
        return new MachineEntry(new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(GrantRoles.NAMESPACE)
                .withName(name)
                .addToLabels(FORMAT_LABEL, "1")
                .endMetadata()
                .build());
    }

    static String keyLabel(WireGuardKey key) {
        return new BigInteger(1, Base64.getDecoder().decode(key.base64())).toString(Character.MAX_RADIX);
    }

    public String name() {
        return stored.getMetadata().getName();
    }

    /** Returns the public address, if this is the entry of an edge machine. */
    public Optional<String> edgeAddress() {
        return Optional.ofNullable(stored.getMetadata().getLabels().get(EDGE_LABEL));
    }

    MachineEntry asEdge(String address) {
        return new MachineEntry(stored.edit()
                .editMetadata()
                .addToLabels(EDGE_LABEL, address)
                .endMetadata()
                .build());
    }

    public Optional<NodeTerms> terms() {
        return read(TERMS, text -> EnrollmentJson.read(text, NodeTerms.class));
    }

    public Optional<Grant> grant() {
        return read(GRANT, text -> MeshJson.read(text.getBytes(UTF_8), Grant.class));
    }

    public Optional<Revocation> revocation() {
        return read(REVOCATION, text -> EnrollmentJson.read(text, Revocation.class));
    }

    public MachineEntry with(NodeTerms terms) {
        return new MachineEntry(
                stored.edit().addToData(TERMS, EnrollmentJson.write(terms)).build());
    }

    public MachineEntry with(Grant grant) {
        return new MachineEntry(stored.edit()
                .addToData(GRANT, new String(MeshJson.write(grant), UTF_8))
                .editMetadata()
                .addToLabels(KEY_LABEL, keyLabel(grant.wireGuardKey()))
                .endMetadata()
                .build());
    }

    MachineEntry with(Revocation revocation) {
        return new MachineEntry(stored.edit()
                .addToData(REVOCATION, EnrollmentJson.write(revocation))
                .editMetadata()
                .removeFromLabels(KEY_LABEL)
                .endMetadata()
                .build());
    }

    MachineEntry emptied() {
        return new MachineEntry(stored.edit()
                .withData(Map.of())
                .editMetadata()
                .removeFromLabels(EDGE_LABEL)
                .endMetadata()
                .build());
    }

    private interface Parser<T> {
        T parse(String text) throws IOException;
    }

    private <T> Optional<T> read(String key, Parser<T> parser) {
        String text = stored.getData().get(key);
        try {
            return text == null ? Optional.empty() : Optional.of(parser.parse(text));
        } catch (IOException e) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.UNAVAILABLE,
                    "the key '" + key + "' of the ConfigMap " + GrantRoles.NAMESPACE + "/" + name() + " is damaged: "
                            + e.getMessage() + ".",
                    "restore the ConfigMap, or delete it and the Node and invite the machine again");
        }
    }
}
