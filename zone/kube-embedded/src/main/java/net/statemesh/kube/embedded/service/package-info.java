// SPDX-License-Identifier: Apache-2.0
/** Allocation of cluster IPs and node ports. */
@NullMarked
package net.statemesh.kube.embedded.service;

import org.jspecify.annotations.NullMarked;
