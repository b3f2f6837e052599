// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.bridge.attest.TransferStore;
import net.statemesh.bridge.route.Transfer;

final class MemoryStore implements TransferStore {
    private final List<Transfer> transfers = new ArrayList<>();
    private Progress progress = Progress.NONE;
    private Optional<String> haltReason = Optional.empty();

    @Override
    public Progress progress() {
        return progress;
    }

    @Override
    public Transfer get(long id) {
        return transfers.get((int) id);
    }

    @Override
    public void append(List<Transfer> more, Progress next) {
        transfers.addAll(more);
        progress = next;
    }

    @Override
    public void halt(String reason) {
        haltReason = Optional.of(reason);
    }

    @Override
    public Optional<String> haltReason() {
        return haltReason;
    }
}
