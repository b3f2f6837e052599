// SPDX-License-Identifier: Apache-2.0
/**
 * Accounts, postings and projects in PostgreSQL. {@code Book} moves money in memory, and {@code Postings} stores the
 * result.
 */
@NullMarked
package net.statemesh.billing.ledger;

import org.jspecify.annotations.NullMarked;
