// SPDX-License-Identifier: Apache-2.0
/** Volumes as mounted file systems, and the CSI driver through which kubelets ask for them. */
@NullMarked
package net.statemesh.storage.mount;

import org.jspecify.annotations.NullMarked;
