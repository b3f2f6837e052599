// SPDX-License-Identifier: Apache-2.0
/**
 * The Netty HTTPS server for HTTP/1.1 and HTTP/2, with its resource limits.
 *
 * <p>TLS uses BoringSSL where it loads, because the master runs without the optimizing compiler, on which the speed of
 * the JDK's AES-GCM depends.
 */
@NullMarked
package net.statemesh.kube.embedded.http;

import org.jspecify.annotations.NullMarked;
