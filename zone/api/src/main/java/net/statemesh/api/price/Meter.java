// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;

/** A metered resource. Quantities are whole numbers, and prices are nano-dollars per {@link #unit()}. */
public enum Meter {
    /** Reserved millicore-seconds. */
    CPU("vCPU-hour", 1000L * 3600),
    /** Reserved MiB-seconds. */
    MEMORY("GiB-hour", 1024L * 3600),
    /** Reserved GPU-seconds. */
    GPU("GPU-hour", 3600),
    /** MiB-seconds of each volume replica. */
    STORAGE("GiB-hour", 1024L * 3600),
    /** Bytes that a pod sent through a router or an egress gateway. */
    EGRESS("GiB", 1L << 30),
    /** Bytes that a pod sent to the Internet, as its node counted them. */
    INTERNET("GiB", 1L << 30),
    /** Bytes that a pod sent to other zones of the region. */
    REGION("GiB", 1L << 30);

    /**
     * The meters that have a price. The others are free, because only a pod's own node measures them and the zone
     * cannot verify that.
     */
    public static final List<Meter> PRICED = List.of(CPU, MEMORY, GPU, STORAGE, EGRESS);

    private static final int NANOS_PER_MICRO = 1000;

    private final String unit;
    private final long quantityPerUnit;

    Meter(String unit, long quantityPerUnit) {
        this.unit = unit;
        this.quantityPerUnit = quantityPerUnit;
    }

    /** The name in flags, JSON and statements. */
    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String unit() {
        return unit;
    }

    /** Converts a quantity to units, rounded for display. */
    public BigDecimal units(long quantity) {
        return BigDecimal.valueOf(quantity).divide(BigDecimal.valueOf(quantityPerUnit), 6, RoundingMode.HALF_UP);
    }

    /** Returns the cost in micro-dollars. It multiplies first and rounds down once. */
    public long charge(long quantity, long priceNanos) {
        return BigInteger.valueOf(quantity)
                .multiply(BigInteger.valueOf(priceNanos))
                .divide(BigInteger.valueOf(quantityPerUnit * NANOS_PER_MICRO))
                .longValueExact();
    }
}
