// SPDX-License-Identifier: Apache-2.0
/**
 * A blocking HTTP/1.1 server over Netty's request decoder. Each connection has a thread, because every request waits
 * for the disk, and blocking streams keep large bodies in constant memory.
 */
@NullMarked
package net.statemesh.objects.http;

import org.jspecify.annotations.NullMarked;
