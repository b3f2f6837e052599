// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import net.statemesh.api.Quantities;

/** A resource that pods reserve. Each has its own filter. */
enum Resource {
    CPU("Cpu", " CPU"),
    MEMORY("Memory", " memory"),
    PODS("Pods", " free place for a pod"),
    GPU("Gpu", " free GPU");

    private static final long BYTES_PER_MEBIBYTE = 1 << 20;

    private final String filter;
    private final String noun;

    Resource(String filter, String noun) {
        this.filter = filter;
        this.noun = noun;
    }

    String filter() {
        return filter;
    }

    long of(Resources resources) {
        return switch (this) {
            case CPU -> resources.cpuMillis();
            case MEMORY -> resources.memoryBytes();
            case PODS -> resources.pods();
            case GPU -> resources.gpus();
        };
    }

    /** Formats an amount without the resource's name. */
    String text(long value) {
        long amount = Math.max(0, value);
        return switch (this) {
            case CPU -> Quantities.ofCpuMillis(amount).toString();
            case MEMORY ->
                amount % BYTES_PER_MEBIBYTE == 0
                        ? Quantities.ofBytes(amount).toString()
                        : amount / BYTES_PER_MEBIBYTE + "Mi";
            case PODS, GPU -> Long.toString(amount);
        };
    }

    /** Formats an amount, as in {@code 500m CPU}. */
    String words(long value) {
        return text(value) + noun;
    }
}
