// SPDX-License-Identifier: Apache-2.0
/** The storage service of a node. It needs no Kubernetes: volumes go on while the control plane is away. */
@NullMarked
package net.statemesh.storage;

import org.jspecify.annotations.NullMarked;
