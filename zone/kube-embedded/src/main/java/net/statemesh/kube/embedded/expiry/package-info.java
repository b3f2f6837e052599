// SPDX-License-Identifier: Apache-2.0
/** Expiry of Events. */
@NullMarked
package net.statemesh.kube.embedded.expiry;

import org.jspecify.annotations.NullMarked;
