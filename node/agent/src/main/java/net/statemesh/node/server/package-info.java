// SPDX-License-Identifier: Apache-2.0
/** The kubelet API, served over mutual TLS to the API server only. */
@NullMarked
package net.statemesh.node.server;

import org.jspecify.annotations.NullMarked;
