// SPDX-License-Identifier: Apache-2.0
/** A node's configuration for the zone's health protocol. */
@NullMarked
package net.statemesh.api.health;

import org.jspecify.annotations.NullMarked;
