// SPDX-License-Identifier: Apache-2.0
/** The rules of entrypoints, made ready for use on every request. */
@NullMarked
package net.statemesh.ingress.rules;

import org.jspecify.annotations.NullMarked;
