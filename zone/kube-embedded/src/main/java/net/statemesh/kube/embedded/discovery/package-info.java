// SPDX-License-Identifier: Apache-2.0
/** API discovery and OpenAPI documents. */
@NullMarked
package net.statemesh.kube.embedded.discovery;

import org.jspecify.annotations.NullMarked;
