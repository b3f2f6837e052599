// SPDX-License-Identifier: Apache-2.0
/** How a machine upgrades its own package. Start at {@link net.statemesh.launcher.upgrade.UpgradeProcess}. */
@NullMarked
package net.statemesh.launcher.upgrade;

import org.jspecify.annotations.NullMarked;
