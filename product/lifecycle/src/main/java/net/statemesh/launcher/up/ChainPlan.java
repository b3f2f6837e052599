// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.validator.genesis.NetworkFile;

/** Chooses the ports of the zone's own chain. Wallets remember that of the RPC, so ports stay where that is possible. */
final class ChainPlan {
    private static final int DEFAULT_VALIDATORS = 1;
    private static final int FIRST_RPC_PORT = 8545;
    private static final int FIRST_OTHER_PORT = 5050;

    /** Each zone looks for ports in a range of its own: those that it finds free are taken only minutes later, when others may have looked too. */
    private static final int RPC_PORTS_PER_ZONE = 10;

    private static final int OTHER_PORTS_PER_ZONE = 20;

    private final int firstRpcPort;
    private final int firstOtherPort;
    private final List<Long> own;
    private final Set<Integer> taken = new HashSet<>();

    private ChainPlan(List<ValidatorRecord> known, int network, List<Long> own) {
        firstRpcPort = FIRST_RPC_PORT + RPC_PORTS_PER_ZONE * (network - NetworkPlan.FIRST_OCTET);
        firstOtherPort = FIRST_OTHER_PORT + OTHER_PORTS_PER_ZONE * (network - NetworkPlan.FIRST_OCTET);
        this.own = own;
        known.stream()
                .flatMap(each -> Stream.of(each.rpcPort(), each.gossipPort(), each.statusPort()))
                .forEach(taken::add);
    }

    /**
     * The chain to start.
     *
     * @param existing what it was last time
     * @param network the zone's number on this machine
     * @param own pids of the zone, which may hold its ports still
     */
    static ChainRecord of(Optional<ChainRecord> existing, OptionalInt wanted, int network, List<Long> own)
            throws IOException {
        List<ValidatorRecord> known = existing.map(ChainRecord::validators).orElse(List.of());
        int count = count(existing, wanted);
        ChainPlan plan = new ChainPlan(known, network, own);
        List<ValidatorRecord> validators = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            validators.add(i < known.size() ? plan.kept(known.get(i)) : plan.fresh("validator-" + (i + 1)));
        }
        return ChainRecord.of(validators);
    }

    static int count(Optional<ChainRecord> existing, OptionalInt wanted) {
        int known = existing.map(chain -> chain.validators().size()).orElse(0);
        return known > 0 ? known : wanted.orElse(existing.isPresent() ? 0 : DEFAULT_VALIDATORS);
    }

    /** As asked for, else as before; a new chain has them. {@link LauncherErrors#BAD_OPTION} where they are wanted and cannot be. */
    static boolean hasElections(ZoneFolder folder, UpOptions options) throws IOException {
        Optional<ChainRecord> existing = ChainRecord.in(folder);
        boolean hasChain = count(existing, options.validators()) > 0;
        boolean hasBegun = Files.exists(folder.network());
        if (options.elections().isEmpty()) {
            return hasChain
                    && (!hasBegun || existing.filter(ChainRecord::elections).isPresent());
        }
        boolean wanted = options.elections().get();
        if (wanted
                && (!hasChain || (hasBegun && NetworkFile.read(folder.network()).towers() == null))) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--elections needs a chain with Time Towers.",
                    List.of(hasChain ? "this zone's chain began without them" : "this zone has no validators"),
                    List.of(hasChain ? "a new zone has one: statemesh up --zone NAME" : "statemesh up --validators 1"));
        }
        return wanted;
    }

    private ValidatorRecord kept(ValidatorRecord before) throws IOException {
        return new ValidatorRecord(
                before.name(),
                kept(before.rpcPort(), firstRpcPort),
                kept(before.gossipPort(), firstOtherPort),
                kept(before.statusPort(), firstOtherPort));
    }

    private int kept(int port, int first) throws IOException {
        return Ports.isFreeFor(port, own) ? port : free(first);
    }

    private ValidatorRecord fresh(String name) {
        return new ValidatorRecord(name, free(firstRpcPort), free(firstOtherPort), free(firstOtherPort));
    }

    private int free(int first) {
        int port = Ports.firstFree(first).orElseThrow();
        while (!taken.add(port)) {
            port = Ports.firstFree(port + 1).orElseThrow();
        }
        return port;
    }
}
