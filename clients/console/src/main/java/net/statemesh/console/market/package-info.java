// SPDX-License-Identifier: Apache-2.0
/**
 * The console's public data and payments: zones, towers, blocks, wallets and the bridge. Nothing here needs a login,
 * because the data is public and only a wallet's signature can spend its money. Start with
 * {@link net.statemesh.console.market.Market}.
 *
 * <p>The server prepares what a wallet signs, because a second implementation in the browser would have to repeat every
 * check that protects funds. It would not reduce trust in the zone, which also serves the script.
 */
@NullMarked
package net.statemesh.console.market;

import org.jspecify.annotations.NullMarked;
