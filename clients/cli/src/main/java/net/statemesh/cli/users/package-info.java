// SPDX-License-Identifier: Apache-2.0
/** The commands {@code users}, {@code login} and {@code logout}. A user is a service account in the namespace {@code statemesh-users}. */
@NullMarked
package net.statemesh.cli.users;

import org.jspecify.annotations.NullMarked;
