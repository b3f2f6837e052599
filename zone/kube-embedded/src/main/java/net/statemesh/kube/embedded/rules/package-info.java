// SPDX-License-Identifier: Apache-2.0
/** Defaulting and validation of built-in kinds. */
@NullMarked
package net.statemesh.kube.embedded.rules;

import org.jspecify.annotations.NullMarked;
