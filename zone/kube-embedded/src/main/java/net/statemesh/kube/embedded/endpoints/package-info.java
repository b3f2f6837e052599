// SPDX-License-Identifier: Apache-2.0
/** The controllers of EndpointSlices and Endpoints. */
@NullMarked
package net.statemesh.kube.embedded.endpoints;

import org.jspecify.annotations.NullMarked;
