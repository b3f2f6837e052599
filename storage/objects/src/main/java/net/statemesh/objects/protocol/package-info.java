// SPDX-License-Identifier: Apache-2.0
/**
 * The values of the S3 protocol: errors, XML, encodings, checksums, ranges and preconditions. This package does no I/O.
 */
@NullMarked
package net.statemesh.objects.protocol;

import org.jspecify.annotations.NullMarked;
