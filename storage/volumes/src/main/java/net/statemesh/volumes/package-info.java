// SPDX-License-Identifier: Apache-2.0
/** The controller of volumes: between the Kubernetes API and the catalog. No write of a customer waits for it, unless the volume is still filling. */
@NullMarked
package net.statemesh.volumes;

import org.jspecify.annotations.NullMarked;
