// SPDX-License-Identifier: Apache-2.0
/** Mounts volumes as file systems, and implements the CSI driver. */
@NullMarked
package net.statemesh.storage.mount;

import org.jspecify.annotations.NullMarked;
