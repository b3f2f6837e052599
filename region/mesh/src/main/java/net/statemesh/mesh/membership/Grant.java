// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;

/**
 * The zone's permission for one machine to use a name and addresses.
 *
 * @param id identifies one admission; a machine that is admitted again gets a new one
 * @param identityKey the node key that enrolled, which the mesh only displays
 * @param endpoint where a control machine or an edge machine is reached from outside the mesh
 * @param gateway whether this machine can forward traffic to and from other zones
 */
public record Grant(
        String id,
        String name,
        String identityKey,
        WireGuardKey wireGuardKey,
        Ipv4Range address,
        @Nullable Ipv4Range podRange,
        MemberRole role,
        @Nullable Endpoint endpoint,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean gateway) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._:-]{1,128}");
    private static final Pattern IDENTITY_KEY = Pattern.compile("\\p{Graph}{0,512}");

    public Grant {
        require(id != null && ID.matcher(id).matches(), "id", id, "1 to 128 letters, digits or characters of ._:-");
        require(name != null && DnsNames.isName(name), "name", name, "a DNS name in lower case");
        require(
                identityKey != null && IDENTITY_KEY.matcher(identityKey).matches(),
                "identityKey",
                identityKey,
                "at most 512 visible ASCII characters");
        require(wireGuardKey != null, "wireGuardKey", wireGuardKey, "set");
        require(address != null && address.prefix() == Integer.SIZE, "address", address, "a single IPv4 address");
        require(podRange == null || !podRange.overlaps(address), "podRange", podRange, "separate from the address");
        require(role != null, "role", role, "CONTROL or NODE");
        require(role == MemberRole.NODE || endpoint != null, "endpoint", endpoint, "set for a control machine");
        require(endpoint != null || !gateway, "gateway", gateway, "false for a node");
    }

    public Grant(
            String id,
            String name,
            String identityKey,
            WireGuardKey wireGuardKey,
            Ipv4Range address,
            @Nullable Ipv4Range podRange,
            MemberRole role,
            @Nullable Endpoint endpoint) {
        this(id, name, identityKey, wireGuardKey, address, podRange, role, endpoint, false);
    }

    public Grant asGateway() {
        return new Grant(id, name, identityKey, wireGuardKey, address, podRange, role, endpoint, true);
    }

    public Grant withKey(WireGuardKey key) {
        return new Grant(id, name, identityKey, key, address, podRange, role, endpoint, gateway);
    }

    /** Returns the member's own addresses. Relays and the gateway may also send from others. */
    public List<Ipv4Range> ranges() {
        return podRange == null ? List.of(address) : List.of(address, podRange);
    }

    private static void require(boolean valid, String field, @Nullable Object value, String accepted) {
        if (!valid) {
            throw new IllegalArgumentException("the grant's " + field + " '" + value + "' must be " + accepted);
        }
    }
}
