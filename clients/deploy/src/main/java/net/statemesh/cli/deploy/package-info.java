// SPDX-License-Identifier: Apache-2.0
/**
 * Plans and performs deploys for the CLI and the console. Start with {@code Deployer}.
 *
 * <p>Nothing here prints, or reads this process's disk or environment. Files come from {@code DeployFiles}, images from
 * a {@code SourceBuilder}, and progress goes to a {@code DeployListener}.
 */
@NullMarked
package net.statemesh.cli.deploy;

import org.jspecify.annotations.NullMarked;
