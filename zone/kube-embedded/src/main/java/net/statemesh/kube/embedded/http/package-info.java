// SPDX-License-Identifier: Apache-2.0
/** The Netty HTTPS server for HTTP/1.1 and HTTP/2, with its resource limits. */
@NullMarked
package net.statemesh.kube.embedded.http;

import org.jspecify.annotations.NullMarked;
