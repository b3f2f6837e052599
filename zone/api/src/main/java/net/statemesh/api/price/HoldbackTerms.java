// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

import java.util.Map;
import net.statemesh.api.node.TrustTier;

/**
 * The share of a node's earnings that the zone holds back, and for how long. It pays for credits to the node's customers.
 *
 * @param seconds the time from the end of a billing period until its earnings are released
 */
public record HoldbackTerms(int unvouchedPercent, int vouchedPercent, int seconds) {
    /** Watchers report earnings as overdue if a zone holds them for more than a day. */
    public static final int MAX_SECONDS = 86_400;

    public static final int WHOLE_PERCENT = 100;
    public static final HoldbackTerms DEFAULT = new HoldbackTerms(WHOLE_PERCENT, 0, MAX_SECONDS);

    static final String UNVOUCHED_KEY = "holdbackPercent";
    static final String VOUCHED_KEY = "vouchedHoldbackPercent";
    static final String SECONDS_KEY = "holdbackSeconds";

    public int percent(TrustTier tier) {
        return tier == TrustTier.VOUCHED ? vouchedPercent : unvouchedPercent;
    }

    /** Rounds up, so that many small amounts cannot avoid the holdback. */
    public long heldMicros(TrustTier tier, long earnedMicros) {
        return Math.ceilDiv(Math.multiplyExact(earnedMicros, percent(tier)), WHOLE_PERCENT);
    }

    /** Returns the time for people, such as {@code 24h}. */
    public String time() {
        if (seconds % 3600 == 0) {
            return seconds / 3600 + "h";
        }
        return seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
    }

    /** Returns the entries of the price list's ConfigMap. */
    public Map<String, String> data() {
        return Map.of(
                UNVOUCHED_KEY,
                Integer.toString(unvouchedPercent),
                VOUCHED_KEY,
                Integer.toString(vouchedPercent),
                SECONDS_KEY,
                Integer.toString(seconds));
    }
}
