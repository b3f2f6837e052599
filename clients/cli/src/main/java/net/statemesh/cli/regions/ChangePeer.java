// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.SystemNames;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.directory.RegionErrors;
import net.statemesh.machine.DnsNames;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code peers allow} and {@code peers revoke}. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Traffic flows once both administrators have allowed the other zone, and both projects have allowed each other."
        })
final class ChangePeer implements Callable<Integer> {
    private final Session session;
    private final boolean allow;

    @Parameters(
            paramLabel = "ZONE[/PROJECT]",
            description = "A zone, which only the administrator can change, or a project in it.")
    private String peer = "";

    @Option(
            names = "--share-domain",
            description =
                    "Allow the zone to be a name server of the regional domain and to obtain certificates for it. With 'revoke', withdraw only that.")
    private boolean shareDomain;

    @Option(
            names = "--relay",
            paramLabel = "MBITS",
            description =
                    "With 'allow', relay the zone's encrypted traffic to the other zones with this option, at up to this many megabits per second. 0 ends the relaying.")
    private @Nullable Integer relayMegabits;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final ZoneOption zone = new ZoneOption();

    ChangePeer(Session session, boolean allow) {
        this.session = session;
        this.allow = allow;
    }

    @Override
    public Integer call() {
        Optional<ZoneProject> remote =
                ZoneProject.parse(peer).filter(parsed -> parsed.toString().equals(peer));
        if (remote.isEmpty() && !DnsNames.isLabel(peer)) {
            throw RegionErrors.error(
                    RegionErrors.INVALID,
                    "The peer '" + peer + "' is not accepted.",
                    "name a zone as ZONE, or a project in it as ZONE/PROJECT");
        }
        if (shareDomain && remote.isPresent()) {
            throw RegionErrors.error(
                    RegionErrors.INVALID,
                    "--share-domain applies to a zone, but '" + peer + "' is a project.",
                    "leave out --share-domain");
        }
        requireValidRelay(remote.isEmpty());
        String namespace = remote.isPresent() ? project.name(session) : SystemNames.NAMESPACE;
        try (ApiClient api = zone.apply(session).api()) {
            ZoneMembership membership = ZoneMembership.read(api);
            String home = membership.zone();
            String other = remote.map(ZoneProject::zone).orElse(peer);
            if (allow && other.equals(home)) {
                throw RegionErrors.error(
                        RegionErrors.INVALID,
                        "The peer '" + peer + "' is in this zone.",
                        "name another zone; within a zone, use the application's spec.access");
            }
            String self = remote.isPresent() ? home + "/" + namespace : home;
            boolean changed = store(api, namespace, remote.map(ZoneProject::key).orElse(peer));
            if (relayMegabits != null) {
                api.mergePatch(ZoneMembership.peersPath(namespace), relayPatch(relayMegabits));
                changed = true;
            }
            session.console()
                    .done(self
                            + (allow ? " allows " : changed ? " no longer allows " : " did not allow ")
                            + peer
                            + (shareDomain ? " to share the regional domain" : "")
                            + relaying()
                            + (changed ? "" : ", so nothing has changed"));
            if (allow) {
                PeerWarning.of(zone.apply(session), membership.region(), other)
                        .ifPresent(warning -> session.console().progress("  ! " + warning));
                session.console()
                        .progress(
                                "  If it has not yet, the peer runs: statemesh peers allow " + self + " --zone " + other
                                        + remote.map(each -> " --project " + each.project())
                                                .orElse(shareDomain ? " --share-domain" : ""));
            }
        }
        return 0;
    }

    private void requireValidRelay(boolean isZone) {
        if (relayMegabits != null
                && (!allow || !isZone || relayMegabits != RegionNames.relayMegabits(relayMegabits.toString()))) {
            throw RegionErrors.error(
                    RegionErrors.INVALID,
                    "--relay " + relayMegabits + " is not accepted. It applies to 'peers allow ZONE', and takes 0 to "
                            + RegionNames.MAX_RELAY_MEGABITS + " megabits per second.",
                    "to relay for a zone: statemesh peers allow ZONE --relay 100",
                    "to end the relaying: statemesh peers allow ZONE --relay 0");
        }
    }

    private String relaying() {
        if (relayMegabits == null) {
            return "";
        }
        return relayMegabits == 0
                ? ", and does not relay for it"
                : ", and relays up to " + relayMegabits + " Mbit/s for it";
    }

    private ObjectNode relayPatch(int megabits) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .putObject("annotations")
                .put(RegionNames.RELAY_PREFIX + peer, megabits == 0 ? null : Integer.toString(megabits));
        return patch;
    }

    /** The ConfigMap is never deleted, because its UID identifies the project to its peers. */
    private boolean store(ApiClient api, String namespace, String key) {
        String path = ZoneMembership.peersPath(namespace);
        Optional<JsonNode> present = api.find(path);
        JsonNode peers = present.orElse(JsonNodeFactory.instance.missingNode()).path("data");
        boolean granted = shareDomain ? peers.path(key).asText().equals(RegionNames.SHARE_DOMAIN) : peers.has(key);
        if (Objects.equals(relayMegabits, 0) && !peers.has(key)) {
            throw RegionErrors.error(
                    RegionErrors.INVALID,
                    "--relay 0 ends the relaying, but '" + peer + "' is not a peer of this zone.",
                    "statemesh peers list");
        }
        if (granted == allow) {
            return false;
        }
        if (!peers.has(key) && peers.size() >= RegionNames.MAX_PEERS) {
            throw RegionErrors.error(
                    RegionErrors.INVALID,
                    "The limit of " + RegionNames.MAX_PEERS + " peers has been reached.",
                    "statemesh peers list");
        }
        if (present.isEmpty()) {
            api.apply(path, TokenAccounts.object("v1", "ConfigMap", RegionNames.PEERS), false);
        }
        boolean revokesZone = !allow && !shareDomain && namespace.equals(SystemNames.NAMESPACE);
        ObjectNode patch = revokesZone ? relayPatch(0) : JsonNodeFactory.instance.objectNode();
        if (shareDomain) {
            patch.putObject("data").put(key, allow ? RegionNames.SHARE_DOMAIN : "");
        } else {
            patch.putObject("data").put(key, allow ? "" : null);
        }
        api.mergePatch(path, patch);
        return true;
    }
}
