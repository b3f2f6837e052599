// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.down.Folders;
import net.statemesh.validator.NetworkFiles;
import net.statemesh.validator.ValidatorErrors;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.gossip.NodeKey;
import net.statemesh.validator.gossip.PeerAddress;
import net.statemesh.validator.gossip.PeerProbe;

/** A network file that has been checked, with which a machine joins the network. */
record SharedNetwork(Path file, NetworkDescription description, NetworkAccess access, Word genesis) {
    static SharedNetwork read(Path file) {
        NetworkDescription description = NetworkFile.readChecked(file);
        return new SharedNetwork(
                file, description, NetworkFile.readAccess(file), NetworkFiles.genesisHash(file, description));
    }

    void writeTo(Path target) {
        NetworkFiles.write(target, description, access);
    }

    /** Throws unless the file that this machine already uses describes the same chain. */
    void requireSameAs(Path installed) {
        NetworkDescription other = NetworkFile.read(installed);
        if (!other.equals(description)
                && (other.chainId() != description.chainId()
                        || !NetworkFiles.genesisHash(installed, other).equals(genesis))) {
            throw refused(
                    "'" + file + "' describes another chain than '" + installed + "', which this machine follows.",
                    "pass the file of the network " + other.name() + ", or use another machine");
        }
        if (!description.recoveries().containsAll(other.recoveries())) {
            throw refused(
                    "'" + file + "' lacks a recovery that '" + installed + "' has.", "pass the network's latest file");
        }
    }

    /** Greets the file's peers, and returns why none accepted, or empty if one did. Throws if those that respond have another genesis. */
    Optional<List<String>> unreachable() throws IOException {
        Path scratch = Files.createTempDirectory("statemesh-probe");
        List<PeerProbe> probes;
        try {
            probes = PeerProbe.ofAll(
                    access.peers().stream().map(PeerAddress::of).toList(), NodeKey.in(scratch), genesis);
        } finally {
            Folders.deleteTree(scratch);
        }
        List<String> problems =
                probes.stream().flatMap(probe -> probe.problem().stream()).toList();
        if (problems.size() < probes.size()) {
            return Optional.empty();
        }
        if (probes.stream().anyMatch(PeerProbe::hasOtherChain)) {
            throw new StateMeshException(
                    ValidatorErrors.BAD_NETWORK,
                    "'" + file + "' is not the network file that its peers use.",
                    problems,
                    List.of("get an unchanged copy from a founder of the network"));
        }
        return Optional.of(probes.isEmpty() ? List.of("the file lists no peers") : problems);
    }

    void requireReachable() throws IOException {
        unreachable().ifPresent(problems -> {
            throw new StateMeshException(
                    ValidatorErrors.CANNOT_JOIN,
                    "No node of the network in '" + file + "' can be reached.",
                    problems,
                    List.of(
                            "allow outgoing connections to the peers",
                            "or add a running node: statemesh chain publish " + file + " --peer ID@HOST:PORT"));
        });
    }

    static StateMeshException refused(String sentence, String next) {
        return new StateMeshException(
                ValidatorErrors.CANNOT_JOIN, sentence, List.of("nothing was changed"), List.of(next));
    }
}
