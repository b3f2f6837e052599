// SPDX-License-Identifier: Apache-2.0
/** How much clients may send, and who was refused. */
@NullMarked
package net.statemesh.ingress.limit;

import org.jspecify.annotations.NullMarked;
