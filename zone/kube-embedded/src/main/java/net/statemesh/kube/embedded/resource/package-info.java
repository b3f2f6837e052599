// SPDX-License-Identifier: Apache-2.0
/** The registry of built-in and custom resources. */
@NullMarked
package net.statemesh.kube.embedded.resource;

import org.jspecify.annotations.NullMarked;
