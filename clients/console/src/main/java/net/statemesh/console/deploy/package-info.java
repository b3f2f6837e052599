// SPDX-License-Identifier: Apache-2.0
/**
 * Plans, deploys, rollbacks and deletions of applications, with the caller's permissions. Start with
 * {@code DeployRoutes}.
 */
@NullMarked
package net.statemesh.console.deploy;

import org.jspecify.annotations.NullMarked;
