// SPDX-License-Identifier: Apache-2.0
/** Validation and registration of CRDs, and validation of custom resources. */
@NullMarked
package net.statemesh.kube.embedded.crd;

import org.jspecify.annotations.NullMarked;
