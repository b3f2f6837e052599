// SPDX-License-Identifier: Apache-2.0
/** ResourceQuotas and LimitRanges. */
@NullMarked
package net.statemesh.kube.embedded.quota;

import org.jspecify.annotations.NullMarked;
