// SPDX-License-Identifier: Apache-2.0
/** The commands {@code wallet} and {@code settlement}, and the claims of {@code node earnings}. */
@NullMarked
package net.statemesh.cli.wallet;

import org.jspecify.annotations.NullMarked;
