// SPDX-License-Identifier: Apache-2.0
/** The key-value store interface and its table layout. */
@NullMarked
package net.statemesh.ledger.store;

import org.jspecify.annotations.NullMarked;
