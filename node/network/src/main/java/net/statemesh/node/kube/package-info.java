// SPDX-License-Identifier: Apache-2.0
/** The agent's access to the Kubernetes API. */
@NullMarked
package net.statemesh.node.kube;

import org.jspecify.annotations.NullMarked;
