// SPDX-License-Identifier: Apache-2.0
/**
 * The commands for applications and runs. Start at {@link net.statemesh.cli.apps.Deploy}: it builds the source, turns flags or files into
 * Applications, applies them ({@code Deployment}) and follows their rollout ({@code Rollout}).
 */
@NullMarked
package net.statemesh.cli.apps;

import org.jspecify.annotations.NullMarked;
