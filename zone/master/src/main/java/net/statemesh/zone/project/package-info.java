// SPDX-License-Identifier: Apache-2.0
/** Gives each project its namespace, network policies, quota and permissions, and empties it on deletion. */
@NullMarked
package net.statemesh.zone.project;

import org.jspecify.annotations.NullMarked;
