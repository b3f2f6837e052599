// SPDX-License-Identifier: Apache-2.0
/** The zone's public name server, which every router is. */
@NullMarked
package net.statemesh.ingress.names;

import org.jspecify.annotations.NullMarked;
