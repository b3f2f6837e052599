// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.math.BigInteger;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ServingNodes;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.TowerRegistry;
import net.statemesh.client.ZoneAttester;
import net.statemesh.contracts.Abi;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.launcher.component.Site;
import net.statemesh.machine.Parts;

/** Attests the service of a zone's nodes on the chain, with the key that the zone has. */
public final class ChainAttestations {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** At the lowest gas price, ten MESH pay for about 200,000 renewals. */
    private static final BigInteger FUNDS_WEI = BigInteger.TEN.pow(19);

    private static final BigInteger LOW_FUNDS_WEI = FUNDS_WEI.divide(BigInteger.TEN);

    private final ZoneAttester attester;
    private final Supplier<ChainState> chain;

    private ChainAttestations(ZoneAttester attester, Supplier<ChainState> chain) {
        this.attester = attester;
        this.chain = chain;
    }

    static ChainAttestations asDelegate(String zone, SigningKey delegate, Supplier<ChainState> chain) {
        return new ChainAttestations(new ZoneAttester(zone, delegate, InstantSource.system()), chain);
    }

    /**
     * Users and other zones also send from the owner's account, and renewals would compete for its nonces. The owner therefore appoints and funds
     * another key. That key is derived from the owner's, so it needs no file and no backup.
     */
    static ChainAttestations asOwner(String zone, SigningKey owner, Supplier<ChainState> chain) {
        SigningKey key =
                SigningKey.of(Abi.digest("(string,string,bytes32)", "statemesh.attester", zone, owner.secret()));
        ZoneAttester attester = new ZoneAttester(zone, key, InstantSource.system());
        return new ChainAttestations(attester, () -> {
            ChainState state = chain.get();
            if (state.hasBonds()
                    && state.registry().find(RegistryEntry.Kind.ZONE, zone).isPresent()
                    && (!state.registry().mayAttest(zone, key.address())
                            || state.balanceWei(key.address()).compareTo(LOW_FUNDS_WEI) < 0)) {
                attester.appoint(state, owner, FUNDS_WEI);
            }
            return state;
        });
    }

    /** Starts in the master of a local zone, if it has elections. On control machines, {@link ChainAdmissions} runs the loop. */
    public static void start(Site site, KubernetesClient client, Parts parts) {
        if (!site.chain().elections() || !Files.exists(site.folder().accountKey())) {
            return;
        }
        TowerRegistry chain = new TowerRegistry(site.chain().rpcAt("127.0.0.1"));
        ChainAttestations attestations =
                asOwner(site.zone().name(), KeyFile.read(site.folder().accountKey()), chain::now);
        SharedIndexInformer<Node> nodes = watchNodes(client, parts);
        parts.keep(Daemon.start(
                "chain-attestations", Set.of(StateMeshException.class, KubernetesClientException.class), () -> {
                    attestations.apply(nodes, client);
                    return INTERVAL;
                }));
    }

    static SharedIndexInformer<Node> watchNodes(KubernetesClient client, Parts parts) {
        return parts.keep(client.nodes()
                        .withLabel(Labels.NODE_KEY)
                        .runnableInformer(0)
                        .exceptionHandler((_, _) -> true))
                .run();
    }

    void apply(SharedIndexInformer<Node> nodes, KubernetesClient client) {
        apply(
                nodes.getStore().list(),
                () -> client.nodes().list(new ListOptionsBuilder().withLimit(1L).build()));
    }

    /** A cache outlives its API server, so nothing is attested while {@code checkApi} throws. */
    void apply(Collection<Node> nodes, Runnable checkApi) {
        ServingNodes serving = ServingNodes.among(nodes);
        attester.maintain(
                () -> {
                    checkApi.run();
                    return chain.get();
                },
                new ZoneAttester.Keys(serving.vouched(), serving.unvouched()));
    }
}
