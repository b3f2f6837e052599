// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import java.util.List;
import net.statemesh.console.http.Exchange;

/**
 * Decides whether a request comes from the console's own pages. Customers' applications are on the same site as the
 * console, so SameSite cookies do not stop them. Browsers set Origin and Sec-Fetch-Site themselves, and pages cannot
 * change either.
 */
public final class Origins {
    private Origins() {}

    /** Whether a browser says that another origin made the request. */
    public static boolean isForeign(Exchange exchange, String own) {
        return !List.of("", own).contains(exchange.header("Origin"))
                || !List.of("", "same-origin", "none").contains(exchange.header("Sec-Fetch-Site"));
    }

    /** Whether a browser says that the console made the request. Without either header, the cookie does not count. */
    static boolean isOwn(Exchange exchange, String own) {
        return !isForeign(exchange, own)
                && (exchange.header("Origin").equals(own)
                        || exchange.header("Sec-Fetch-Site").equals("same-origin"));
    }
}
