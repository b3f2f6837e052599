// SPDX-License-Identifier: Apache-2.0
/** The durable storage of the records in PostgreSQL, and the one thread that changes them. */
@NullMarked
package net.statemesh.files.database;

import org.jspecify.annotations.NullMarked;
