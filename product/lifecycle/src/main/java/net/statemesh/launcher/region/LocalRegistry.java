// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.region;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryAccount;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.daemon.Retry;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.Registration;
import net.statemesh.gateway.GatewayKeys;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.network.GatewayNamespace;
import net.statemesh.launcher.program.TowerProgram;
import net.statemesh.launcher.up.Progress;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.tower.Operator;

/** Registers local zones on the chain of the first one, whose account is the registrar. */
final class LocalRegistry {
    /** A tower may register the first zone at the same moment, and the account may be sending other transactions. */
    private static final int ATTEMPTS = 3;

    private static final Retry IF_REFUSED = new Retry(
            ATTEMPTS, e -> e instanceof StateMeshException known && known.code().equals(ChainClientErrors.REFUSED));
    private static final BigInteger OPERATOR_WEI = BigInteger.TEN.pow(20);

    private final Site first;
    private final Progress progress;
    private final RegistryAccount account;

    LocalRegistry(Session session, Site first, Progress progress) {
        this.first = first;
        this.progress = progress;
        account = new RegistryAccount(
                session.quiet(),
                new ChainClient(first.chain().rpc()),
                KeyFile.read(first.folder().accountKey()));
    }

    void register(Site site) throws IOException {
        GatewayNamespace gateway = new GatewayNamespace(site.zone().network());
        GatewayEndpoint endpoint = GatewayKeys.readOrGenerate(RegionRecord.home(site.folder()))
                .endpoint(Ipv4Range.of(gateway.address()), GatewayEndpoint.DEFAULT_PORT);
        progress.doing("region", "registering the zone on the chain");
        IF_REFUSED.run(() -> {
            Registration registration = account.begin();
            registration.addZone(
                    LocalRegion.NAME, site.zone().name(), true, Optional.of(gateway.addresses()), List.of());
            registration.publish(site.zone().name(), endpoint);
            account.send(registration.calls());
        });
        progress.done(
                "region",
                LocalRegion.NAME + " · range " + gateway.addresses() + " · to connect zones: statemesh peers allow");
    }

    /** Gives a further zone the chain and the account, and lets its nodes build towers. */
    void shareWith(Site site) throws IOException {
        ChainRecord chain = first.chain();
        JsonFile.write(
                site.folder().chainJson(),
                new ChainRecord(chain.rpcAt(first.rootAddress()).getFirst(), List.of(), chain.elections()));
        PrivateFile.write(
                site.folder().accountKey(), Files.readAllBytes(first.folder().accountKey()));
        register(site);
        if (chain.elections()) {
            site.zone()
                    .nodes()
                    .forEach(node -> IF_REFUSED.run(
                            () -> admit(site.zone().name(), node.name(), TowerProgram.operator(site, node))));
        }
    }

    /** A tower that exists is left alone, so that a revocation survives a restart. */
    private void admit(String zone, String node, Operator operator) {
        ChainState state = account.state();
        if (operator.tower(state).isEmpty()) {
            if (state.balanceWei(operator.address()).signum() == 0) {
                account.pay(operator.address(), OPERATOR_WEI);
            }
            account.send(Stream.concat(
                            state.registry().nodeKeyOf(zone, node).stream()
                                    .map(earlier -> RegistryCalls.revoke(zone, earlier)),
                            Stream.of(RegistryCalls.admit(zone, node, operator.nodeKey())))
                    .toList());
        }
    }
}
