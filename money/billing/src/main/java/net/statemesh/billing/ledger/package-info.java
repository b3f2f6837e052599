// SPDX-License-Identifier: Apache-2.0
/**
 * Accounts, postings and projects in PostgreSQL. {@code Book} moves money in memory, and {@code Postings} stores the
 * result.
 *
 * <p>A backup holds the tables in the format of {@code COPY}, because {@code pg_dump} would need a client at least as
 * new as the administrator's server.
 */
@NullMarked
package net.statemesh.billing.ledger;

import org.jspecify.annotations.NullMarked;
