// SPDX-License-Identifier: Apache-2.0
/** Server-side apply and field ownership. Start at {@code Ownership}. */
@NullMarked
package net.statemesh.kube.embedded.apply;

import org.jspecify.annotations.NullMarked;
