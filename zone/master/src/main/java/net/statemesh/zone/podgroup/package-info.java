// SPDX-License-Identifier: Apache-2.0
/**
 * Publishes the labels and addresses of all pods for the nodes, which need them for network policies but may not read
 * other nodes' pods.
 */
@NullMarked
package net.statemesh.zone.podgroup;

import org.jspecify.annotations.NullMarked;
