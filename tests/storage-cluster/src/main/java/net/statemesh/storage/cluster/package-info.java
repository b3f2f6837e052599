// SPDX-License-Identifier: Apache-2.0
/** Real storage services in one process, each with a loopback address and a folder of its own. */
@NullMarked
package net.statemesh.storage.cluster;

import org.jspecify.annotations.NullMarked;
