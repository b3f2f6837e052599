// SPDX-License-Identifier: Apache-2.0
/** Enables billing in a zone folder, and manages the ledger's database. */
@NullMarked
package net.statemesh.launcher.billing;

import org.jspecify.annotations.NullMarked;
