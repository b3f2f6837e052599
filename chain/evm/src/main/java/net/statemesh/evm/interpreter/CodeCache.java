// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import net.statemesh.evm.crypto.RecentHashes;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * Analysed code by code hash; the least recently used goes first. Code that runs often is translated to the JVM's own, if there is somebody to
 * do it. One thread at a time, but for the translations.
 */
public final class CodeCache {
    private static final float LOAD_FACTOR = 0.75f;
    private static final int FIRST_CAPACITY = 64;

    private final long capacityBytes;
    private final @Nullable Consumer<Runnable> translator;
    private final TranslationRule rule;
    private final LinkedHashMap<Word, Code> codes = new LinkedHashMap<>(FIRST_CAPACITY, LOAD_FACTOR, true);
    /** Here, since it is of use to many blocks. */
    private final RecentHashes hashes = new RecentHashes();

    private long usedBytes;

    /** A cache that leaves everything to the interpreter. */
    public CodeCache(long capacityBytes) {
        this(capacityBytes, null, TranslationRule.WHEN_HOT);
    }

    /**
     * A cache whose hot code is translated.
     *
     * @param capacityBytes how much memory to use, about
     * @param translator takes one translation at a time, which takes milliseconds: to be run by another thread, or dropped when there are too many
     */
    public CodeCache(long capacityBytes, Consumer<Runnable> translator) {
        this(capacityBytes, translator, TranslationRule.WHEN_HOT);
    }

    /** A cache with a rule of its own for what is translated. */
    public CodeCache(long capacityBytes, @Nullable Consumer<Runnable> translator, TranslationRule rule) {
        this.capacityBytes = capacityBytes;
        this.translator = translator;
        this.rule = rule;
    }

    RecentHashes hashes() {
        return hashes;
    }

    Code get(Word codeHash, Bytes code, Fork fork) {
        Code known = codes.get(codeHash);
        if (known == null || known.fork != fork) {
            usedBytes -= known == null ? 0 : known.countedBytes;
            known = new Code(code.shared(), fork);
            codes.put(codeHash, known);
            known.translateAtGas = rule.gasPerByte() * known.size;
            translateIfHot(known);
        }
        count(known);
        return known;
    }

    /** To be called after code was interpreted. */
    void translateIfHot(Code code) {
        if (translator != null && code.interpretedGas >= code.translateAtGas) {
            // what becomes hot later, and what was dropped, gets another chance for as much gas again
            code.translateAtGas = 2 * Math.clamp(code.interpretedGas, code.size, Long.MAX_VALUE / 2);
            int[] runs = code.runs.clone();
            translator.accept(() -> code.translate(runs, rule.blockRuns()));
        }
    }

    private void count(Code code) {
        long footprintBytes = code.footprintBytes();
        if (footprintBytes != code.countedBytes) {
            usedBytes += footprintBytes - code.countedBytes;
            code.countedBytes = footprintBytes;
            evict();
        }
    }

    private void evict() {
        while (usedBytes > capacityBytes && codes.size() > 1) {
            Map.Entry<Word, Code> eldest = codes.firstEntry();
            usedBytes -= eldest.getValue().countedBytes;
            codes.remove(eldest.getKey());
        }
    }
}
