// SPDX-License-Identifier: Apache-2.0
/** The requests about projects that the Kubernetes API cannot serve in one call. */
@NullMarked
package net.statemesh.console.projects;

import org.jspecify.annotations.NullMarked;
