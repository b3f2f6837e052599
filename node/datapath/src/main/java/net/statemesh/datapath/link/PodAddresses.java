// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.link;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.datapath.kernel.KernelException;
import net.statemesh.machine.FileTree;
import net.statemesh.machine.Ipv4Range;

/**
 * Allocates pod addresses, with one file per address. Allocation is round-robin, because peers may still send to a
 * freed address. The files are compatible with the CNI plugin {@code host-local}, which earlier versions used.
 */
public final class PodAddresses {
    private static final String NEWEST = "last_reserved_ip.0";

    private final Path folder;
    private final Ipv4Range pods;

    /**
     * Allocates from {@code pods}, except its network, gateway and broadcast addresses. Only one instance may use
     * {@code folder}.
     */
    public PodAddresses(Path folder, Ipv4Range pods) {
        this.folder = folder;
        this.pods = pods;
    }

    /** Returns the sandbox's address, allocating one if necessary. */
    public synchronized Ipv4Range take(String sandboxId) {
        try {
            Files.createDirectories(folder);
            Map<Ipv4Range, String> taken = taken();
            Optional<Ipv4Range> own = taken.entrySet().stream()
                    .filter(each -> each.getValue().equals(sandboxId))
                    .map(Map.Entry::getKey)
                    .findFirst();
            if (own.isPresent()) {
                return own.get();
            }
            Ipv4Range next = next(taken.keySet());
            write(next.toString(), sandboxId);
            write(NEWEST, next.toString());
            return next;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Frees the sandbox's address, if it has one. */
    public synchronized void free(String sandboxId) {
        freeUnless(owner -> !owner.equals(sandboxId));
    }

    /** Frees the addresses of all other sandboxes, for example after a power loss. */
    public synchronized void keepOnly(Set<String> sandboxIds) {
        freeUnless(sandboxIds::contains);
    }

    private void freeUnless(Predicate<String> isKept) {
        try {
            for (Map.Entry<Ipv4Range, String> each : taken().entrySet()) {
                if (!isKept.test(each.getValue())) {
                    Files.deleteIfExists(folder.resolve(each.getKey().toString()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Ipv4Range next(Set<Ipv4Range> taken) throws IOException {
        int first = pods.first() + 2;
        int count = (1 << (Integer.SIZE - pods.prefix())) - 3;
        Path newest = folder.resolve(NEWEST);
        int before = Files.exists(newest)
                ? Ipv4Range.parse(Files.readString(newest).strip())
                        .filter(pods::contains)
                        .map(address -> address.first() - first)
                        .orElse(-1)
                : -1;
        for (int i = 1; i <= count; i++) {
            Ipv4Range candidate = new Ipv4Range(first + Math.floorMod(before + i, count), Integer.SIZE);
            if (!taken.contains(candidate)) {
                return candidate;
            }
        }
        throw new KernelException(
                "all " + count + " addresses of " + pods + " are in use, so this node cannot run more pods");
    }

    private Map<Ipv4Range, String> taken() throws IOException {
        Map<Ipv4Range, String> taken = new HashMap<>();
        for (Path file : FileTree.entries(folder)) {
            Optional<Ipv4Range> address = Ipv4Range.parse(file.getFileName().toString());
            if (address.isPresent()) {
                taken.put(
                        address.get(),
                        Files.readString(file).lines().findFirst().orElse("").strip());
            }
        }
        return taken;
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(folder.resolve(name), content);
    }
}
