// SPDX-License-Identifier: Apache-2.0
/** Objects that pods rely on and that come back when somebody changes or deletes them. */
@NullMarked
package net.statemesh.kube.embedded.standing;

import org.jspecify.annotations.NullMarked;
