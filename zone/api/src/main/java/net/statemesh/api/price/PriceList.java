// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.TrustTier;

/**
 * The billing terms of a zone, stored in the ConfigMap {@value #NAMESPACE}/{@value #NAME}. A zone without it is not
 * metered. Only {@link #of} validates the values.
 *
 * @param cap the highest prices, which also apply to nodes whose operator has set none
 * @param feeBasisPoints the network's share of each charge, in hundredths of a percent
 * @param periodSeconds the length of a billing period
 * @param tiers lower caps for the nodes of some trust tiers, which may omit meters
 */
public record PriceList(
        Prices cap, int feeBasisPoints, int periodSeconds, Map<TrustTier, Prices> tiers, HoldbackTerms holdback) {
    public static final String NAMESPACE = "statemesh-metering";
    public static final String NAME = "prices";

    /** The basis points of a whole charge. */
    public static final int BASIS_POINTS = 10_000;

    private static final int MAX_PERIOD_SECONDS = 86_400;

    /** Stands in for the list of a zone that is not metered. */
    public static final PriceList NONE = new PriceList(Prices.NONE, 0, MAX_PERIOD_SECONDS);

    public PriceList {
        tiers = Map.copyOf(tiers);
    }

    /** Creates a list with equal prices for all tiers, and the default holdback. */
    public PriceList(Prices cap, int feeBasisPoints, int periodSeconds) {
        this(cap, feeBasisPoints, periodSeconds, Map.of(), HoldbackTerms.DEFAULT);
    }

    /** Parses the ConfigMap's data, and throws a StateMeshException if it is malformed. */
    public static PriceList of(Map<String, String> data) {
        Prices cap = Prices.parse("cap", data.getOrDefault("cap", ""));
        if (!cap.nanos().keySet().containsAll(Meter.PRICED)) {
            throw invalid("cap", cap.text(), "a price for every resource, such as " + Prices.DEFAULT.text());
        }
        Map<TrustTier, Prices> tiers = new EnumMap<>(TrustTier.class);
        for (TrustTier tier : TrustTier.values()) {
            tiers.put(tier, Prices.parse(keyOf(tier), data.getOrDefault(keyOf(tier), "")));
        }
        tiers.values().removeIf(Prices.NONE::equals);
        Map<String, String> holdback = new HashMap<>(HoldbackTerms.DEFAULT.data());
        holdback.putAll(data);
        return new PriceList(
                cap,
                number(data, "feeBasisPoints", 0, BASIS_POINTS),
                number(data, "periodSeconds", 1, MAX_PERIOD_SECONDS),
                tiers,
                new HoldbackTerms(
                        number(holdback, HoldbackTerms.UNVOUCHED_KEY, 0, HoldbackTerms.WHOLE_PERCENT),
                        number(holdback, HoldbackTerms.VOUCHED_KEY, 0, HoldbackTerms.WHOLE_PERCENT),
                        number(holdback, HoldbackTerms.SECONDS_KEY, 0, HoldbackTerms.MAX_SECONDS)));
    }

    /** Returns the ConfigMap's key for the cap of a tier. */
    public static String keyOf(TrustTier tier) {
        return tier.word() + "Cap";
    }

    /** Returns the prices of a node of this tier whose operator has set none. */
    public Prices capOf(TrustTier tier) {
        return pricesOf(tier, Prices.NONE);
    }

    /** Returns the prices of a node for every meter. */
    public Prices pricesOf(TrustTier tier, Prices offer) {
        return cap.min(offerOf(tier, offer));
    }

    /** Lowers an operator's offer to its tier's cap, and raises it to the zone's floor. The result may omit meters. */
    public Prices offerOf(TrustTier tier, Prices offer) {
        return offer.min(tiers.getOrDefault(tier, Prices.NONE)).atLeastFloorOf(cap);
    }

    public Map<String, String> data() {
        Map<String, String> data = new HashMap<>(Map.of(
                "cap",
                cap.text(),
                "feeBasisPoints",
                Integer.toString(feeBasisPoints),
                "periodSeconds",
                Integer.toString(periodSeconds)));
        tiers.forEach((tier, prices) -> data.put(keyOf(tier), prices.text()));
        if (!holdback.equals(HoldbackTerms.DEFAULT)) {
            data.putAll(holdback.data());
        }
        return Map.copyOf(data);
    }

    private static int number(Map<String, String> data, String key, int min, int max) {
        String text = data.getOrDefault(key, "");
        int value = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
        if (value < min || value > max) {
            throw invalid(key, text, "a whole number from " + min + " to " + max);
        }
        return value;
    }

    private static StateMeshException invalid(String key, String value, String accepted) {
        return new StateMeshException(
                PriceErrors.PRICE,
                "the price list has the invalid " + key + " '" + value + "'.",
                List.of("accepted: " + accepted),
                List.of("correct the ConfigMap " + NAMESPACE + "/" + NAME));
    }
}
