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
 * An LRU cache of analyzed code by code hash. If it has a translator, it submits hot code for translation to JVM
 * bytecode. Init code is never cached or translated. Not thread-safe, but translations may run on another thread.
 */
public final class CodeCache {
    private static final float LOAD_FACTOR = 0.75f;
    private static final int FIRST_CAPACITY = 64;

    private final long capacityBytes;
    private final @Nullable Consumer<Runnable> translator;
    private final TranslationRule rule;
    private final LinkedHashMap<Word, Code> codes = new LinkedHashMap<>(FIRST_CAPACITY, LOAD_FACTOR, true);
    /** Kept here so that it is reused across blocks. */
    private final RecentHashes hashes = new RecentHashes();

    private long usedBytes;

    /** Creates a cache that never translates. */
    public CodeCache(long capacityBytes) {
        this(capacityBytes, null, TranslationRule.WHEN_HOT);
    }

    /**
     * Creates a cache that translates hot code.
     *
     * @param capacityBytes the approximate memory limit
     * @param translator runs each translation, which takes milliseconds, on another thread; it may drop tasks when
     *     overloaded
     */
    public CodeCache(long capacityBytes, Consumer<Runnable> translator) {
        this(capacityBytes, translator, TranslationRule.WHEN_HOT);
    }

    public CodeCache(long capacityBytes, @Nullable Consumer<Runnable> translator, TranslationRule rule) {
        this.capacityBytes = capacityBytes;
        this.translator = translator;
        this.rule = rule;
    }

    RecentHashes hashes() {
        return hashes;
    }

    /** Trusts that the hash is that of the code. */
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

    /** Call this after interpreting code. */
    void translateIfHot(Code code) {
        if (translator != null && code.interpretedGas >= code.translateAtGas) {
            // retry when the gas has doubled, for newly hot blocks and dropped tasks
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
