// SPDX-License-Identifier: Apache-2.0
/**
 * Replicates the volume catalog among a few voters with Apache Ratis, and serves it to the nodes and the controller.
 */
@NullMarked
package net.statemesh.storage.catalog;

import org.jspecify.annotations.NullMarked;
