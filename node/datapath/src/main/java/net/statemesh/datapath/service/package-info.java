// SPDX-License-Identifier: Apache-2.0
/** The datapath's model of Services: ports and their replicas. */
@NullMarked
package net.statemesh.datapath.service;

import org.jspecify.annotations.NullMarked;
