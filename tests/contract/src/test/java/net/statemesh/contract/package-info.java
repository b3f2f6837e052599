// SPDX-License-Identifier: Apache-2.0
/**
 * The behaviour that StateMesh relies on from a Kubernetes API, as tests that run against both the embedded API server and
 * real Kubernetes. Start with this module's README.md and {@code ApiContract}.
 */
@NullMarked
package net.statemesh.contract;

import org.jspecify.annotations.NullMarked;
