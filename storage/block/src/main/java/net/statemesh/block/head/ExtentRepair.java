// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Answer.Plain;
import net.statemesh.block.copy.Request;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;

/**
 * Makes one extent of one view equal on the given replicas. The caller must block writes to it. The most common digest
 * of the undamaged in-sync replicas wins, which needs the least work and outvotes a faulty disk. If all of those in
 * sync are damaged, the rest are marked as damaged too. Unvouched nodes count only if no vouched one has the extent.
 *
 * @param ended receives whether the replicas are now equal
 */
record ExtentRepair(Geometry geometry, List<ReplicaClient> links, int view, int extent, Consumer<Boolean> ended) {
    void start() {
        ReplicaClient.askAll(links, new Request.ListDigests(view, extent, 1), answers -> {
            if (answers.stream().allMatch(Answer.Digests.class::isInstance)) {
                choose(answers.stream()
                        .map(answer -> ((Answer.Digests) answer).at(0))
                        .toList());
            } else {
                ended.accept(false);
            }
        });
    }

    private void choose(List<Long> digests) {
        List<ReplicaClient> intact = ReplicaClient.those(links, digests, digest -> digest != Blocks.DAMAGED);
        boolean vouchedDecide =
                intact.stream().anyMatch(link -> link.isVouched() && link.role() == ReplicaClient.Role.IN_STEP);
        List<Long> trusted = IntStream.range(0, links.size())
                .filter(i -> links.get(i).role() == ReplicaClient.Role.IN_STEP)
                .filter(i -> !vouchedDecide || links.get(i).isVouched())
                .mapToObj(digests::get)
                .toList();
        if (trusted.isEmpty()) {
            ended.accept(false);
            return;
        }
        long right = Collections.max(
                trusted,
                Comparator.comparingInt(
                        digest -> digest == Blocks.DAMAGED ? 0 : Collections.frequency(trusted, digest)));
        List<ReplicaClient> wrong = ReplicaClient.those(links, digests, digest -> digest != right);
        if (wrong.isEmpty()) {
            ended.accept(true);
            return;
        }
        ReplicaClient.askAll(wrong, new Request.Adopt(view, extent, right), answers -> {
            List<ReplicaClient> lacking = ReplicaClient.those(wrong, answers, answer -> answer != Plain.DONE);
            if (lacking.isEmpty()) {
                ended.accept(true);
            } else {
                List<ReplicaClient> sources = ReplicaClient.those(links, digests, digest -> digest == right);
                transfer(Collections.max(sources, Comparator.comparing(ReplicaClient::isVouched)), lacking, right);
            }
        });
    }

    private void transfer(ReplicaClient source, List<ReplicaClient> targets, long digest) {
        long first = geometry.firstBlockOf(extent);
        source.ask(new Request.Read(view, first, geometry.extentBlocks()), answer -> {
            if (answer instanceof Answer.Data(Blocks blocks)
                    && Blocks.digest(blocks.seals()) == digest
                    && blocks.isIntact()) {
                ReplicaClient.askAll(
                        targets,
                        new Request.Write(view, first, blocks),
                        answers -> ended.accept(answers.stream().allMatch(Plain.DONE::equals)));
            } else {
                ended.accept(false);
            }
        });
    }
}
