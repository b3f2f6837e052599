// SPDX-License-Identifier: Apache-2.0
/** The pool of pending transactions. */
@NullMarked
package net.statemesh.validator.pool;

import org.jspecify.annotations.NullMarked;
