// SPDX-License-Identifier: Apache-2.0
/** Masters and routers that run as pods of the cluster that their zone is installed on. */
@NullMarked
package net.statemesh.launcher.pods;

import org.jspecify.annotations.NullMarked;
