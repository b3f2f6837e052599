// SPDX-License-Identifier: Apache-2.0
/** Transaction encoding, signatures and validation. */
@NullMarked
package net.statemesh.evm.transaction;

import org.jspecify.annotations.NullMarked;
