// SPDX-License-Identifier: Apache-2.0
/** Pod binding, eviction and admission. */
@NullMarked
package net.statemesh.kube.embedded.pod;

import org.jspecify.annotations.NullMarked;
