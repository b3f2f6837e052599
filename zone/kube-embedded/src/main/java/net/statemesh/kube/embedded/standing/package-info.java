// SPDX-License-Identifier: Apache-2.0
/** Objects that pods rely on, which the server restores if they are changed or deleted. */
@NullMarked
package net.statemesh.kube.embedded.standing;

import org.jspecify.annotations.NullMarked;
