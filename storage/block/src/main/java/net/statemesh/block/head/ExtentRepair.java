// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Answer.Plain;
import net.statemesh.block.copy.Request;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;

/**
 * Makes one extent of one view equal on some copies, while nobody writes it. All copies in step have every acknowledged write, so each of them that is
 * not damaged is right; the commonest needs least work, and outvotes a disk that has lied.
 *
 * @param ended told whether they are equal now
 */
record ExtentRepair(Geometry geometry, List<Link> links, int view, int extent, Consumer<Boolean> ended) {
    void start() {
        Link.askAll(links, new Request.ListDigests(view, extent, 1), answers -> {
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
        List<Long> trusted = IntStream.range(0, links.size())
                .filter(i -> links.get(i).role() == Link.Role.IN_STEP)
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
        List<Link> wrong = those(links, digests, digest -> digest != right);
        if (wrong.isEmpty()) {
            ended.accept(true);
            return;
        }
        Link.askAll(wrong, new Request.Adopt(view, extent, right), answers -> {
            List<Link> lacking = those(wrong, answers, answer -> answer != Plain.DONE);
            if (lacking.isEmpty()) {
                ended.accept(true);
            } else {
                transfer(links.get(digests.indexOf(right)), lacking, right);
            }
        });
    }

    private void transfer(Link source, List<Link> targets, long digest) {
        long first = geometry.firstBlockOf(extent);
        source.ask(new Request.Read(view, first, geometry.extentBlocks()), answer -> {
            if (answer instanceof Answer.Data(Blocks blocks)
                    && Blocks.digest(blocks.seals()) == digest
                    && blocks.isIntact()) {
                Link.askAll(
                        targets,
                        new Request.Write(view, first, blocks),
                        answers -> ended.accept(answers.stream().allMatch(Plain.DONE::equals)));
            } else {
                ended.accept(false);
            }
        });
    }

    private static <T> List<Link> those(List<Link> asked, List<T> answers, Predicate<T> wanted) {
        return IntStream.range(0, asked.size())
                .filter(i -> wanted.test(answers.get(i)))
                .mapToObj(asked::get)
                .toList();
    }
}
