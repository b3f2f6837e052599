// SPDX-License-Identifier: Apache-2.0
/** Entrypoint rules, compiled for use on every request. */
@NullMarked
package net.statemesh.ingress.rules;

import org.jspecify.annotations.NullMarked;
