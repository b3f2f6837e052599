// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.prices;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.HoldbackTerms;
import net.statemesh.api.price.PriceErrors;

/** The holdback's terms on the command line. */
final class HoldbackEntries {
    private static final Pattern SHARE = Pattern.compile("(un|)vouched=(100|[0-9]{1,2})%?");
    private static final Pattern TIME = Pattern.compile("time=([0-9]{1,6}[smh])");

    private HoldbackEntries() {}

    /** Returns the terms with one entry changed, such as {@code time=12h}. */
    static HoldbackTerms with(HoldbackTerms terms, String entry) {
        Matcher share = SHARE.matcher(entry);
        if (share.matches()) {
            int percent = Integer.parseInt(share.group(2));
            return share.group(1).isEmpty()
                    ? new HoldbackTerms(terms.unvouchedPercent(), percent, terms.seconds())
                    : new HoldbackTerms(percent, terms.vouchedPercent(), terms.seconds());
        }
        Matcher time = TIME.matcher(entry);
        long seconds = time.matches() ? Duration.parse("PT" + time.group(1)).toSeconds() : Long.MAX_VALUE;
        if (seconds > HoldbackTerms.MAX_SECONDS) {
            throw new StateMeshException(
                    PriceErrors.PRICE,
                    "The holdback '" + entry + "' is not valid.",
                    List.of(
                            "accepted: unvouched=PERCENT and vouched=PERCENT from 0 to 100, and time=TIME in s, m or h up to 24h"),
                    List.of("statemesh prices set --holdback unvouched=100 time=12h"));
        }
        return new HoldbackTerms(terms.unvouchedPercent(), terms.vouchedPercent(), (int) seconds);
    }

    static String sentence(HoldbackTerms terms) {
        return "The zone holds back " + terms.unvouchedPercent() + "% of the earnings of unvouched nodes and "
                + terms.vouchedPercent() + "% of those of vouched nodes for " + terms.time() + ".";
    }
}
