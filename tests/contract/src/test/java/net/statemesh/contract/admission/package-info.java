// SPDX-License-Identifier: Apache-2.0
/** Tests of the admission policies against upstream Kubernetes, with the identities of masters, nodes and owners. */
@NullMarked
package net.statemesh.contract.admission;

import org.jspecify.annotations.NullMarked;
