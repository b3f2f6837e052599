// SPDX-License-Identifier: Apache-2.0
/** The services and packages of a control machine or a node. Start with {@link net.statemesh.launcher.host.Host}. */
@NullMarked
package net.statemesh.launcher.host;

import org.jspecify.annotations.NullMarked;
