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
import net.statemesh.machine.Json;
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

    /** The label of the entries that began with an application. */
    static final String APPLIED_LABEL = "grant.statemesh.net/applied";

    private static final String APPLICATION = "application";
    private static final String MAY_RETURN = "may-return";
    private static final String TERMS = "terms";
    private static final String GRANT = "grant";
    private static final String REVOCATION = "revocation";

    /** When and why a machine lost its place in the zone. */
    public record Revocation(Instant time, String reason) {}

    /** The bond with which a machine applied, and the block at which the zone saw it. */
    public record Application(String owner, String subnet, BigInteger bondWei, long block) {}

    /**
     * Releases without trust tiers would treat the machine as vouched for. They cannot read terms in this wrapper, so
     * they report that they are unavailable, and the machine asks another control machine.
     */
    private record Wrapped(NodeTerms unvouched) {}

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
        return read(
                TERMS,
                text -> Json.tolerant().readTree(text).has("unvouched")
                        ? EnrollmentJson.read(text, Wrapped.class).unvouched()
                        : EnrollmentJson.read(text, NodeTerms.class));
    }

    public boolean isVouched() {
        return terms().map(NodeTerms::vouched).orElse(true);
    }

    /** It remains when the administrator vouches for the node. */
    public Optional<Application> application() {
        return read(APPLICATION, text -> EnrollmentJson.read(text, Application.class));
    }

    /** Returns whether the administrator revoked the machine, which therefore may not apply. */
    boolean isBanned() {
        return revocation().isPresent()
                && !Boolean.parseBoolean(stored.getData().get(MAY_RETURN));
    }

    MachineEntry withMayReturn(boolean mayReturn) {
        return new MachineEntry(
                stored.edit().addToData(MAY_RETURN, Boolean.toString(mayReturn)).build());
    }

    public Optional<Grant> grant() {
        return read(GRANT, text -> MeshJson.read(text.getBytes(UTF_8), Grant.class));
    }

    public Optional<Revocation> revocation() {
        return read(REVOCATION, text -> EnrollmentJson.read(text, Revocation.class));
    }

    MachineEntry with(Application application) {
        return new MachineEntry(stored.edit()
                .addToData(APPLICATION, EnrollmentJson.write(application))
                .editMetadata()
                .addToLabels(APPLIED_LABEL, "true")
                .endMetadata()
                .build());
    }

    public MachineEntry with(NodeTerms terms) {
        return new MachineEntry(stored.edit()
                .addToData(TERMS, EnrollmentJson.write(terms.vouched() ? terms : new Wrapped(terms)))
                .build());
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
                .removeFromLabels(APPLIED_LABEL)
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
