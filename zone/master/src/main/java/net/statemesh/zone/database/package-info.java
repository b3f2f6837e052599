// SPDX-License-Identifier: Apache-2.0
/**
 * The controller of databases, which observes them and carries out the steps of {@code plan.database}.
 *
 * <p>To rotate a password, the controller adds a second login, publishes it once the server accepts it, and restarts
 * the applications that use the Secret. It revokes the old login when no older pod that uses the Secret is left.
 */
@NullMarked
package net.statemesh.zone.database;

import org.jspecify.annotations.NullMarked;
