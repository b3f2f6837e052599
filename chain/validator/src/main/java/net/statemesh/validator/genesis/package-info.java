// SPDX-License-Identifier: Apache-2.0
/** Network files and the genesis that they describe. */
@NullMarked
package net.statemesh.validator.genesis;

import org.jspecify.annotations.NullMarked;
