// SPDX-License-Identifier: Apache-2.0
/** The published totals of a zone and their Merkle tree. */
@NullMarked
package net.statemesh.payments.tree;

import org.jspecify.annotations.NullMarked;
