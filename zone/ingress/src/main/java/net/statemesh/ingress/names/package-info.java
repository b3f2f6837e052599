// SPDX-License-Identifier: Apache-2.0
/** The zone's public name server, which runs in every router. */
@NullMarked
package net.statemesh.ingress.names;

import org.jspecify.annotations.NullMarked;
