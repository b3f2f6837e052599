// SPDX-License-Identifier: Apache-2.0
/** The commands of {@code deleted}. */
@NullMarked
package net.statemesh.cli.stores;

import org.jspecify.annotations.NullMarked;
