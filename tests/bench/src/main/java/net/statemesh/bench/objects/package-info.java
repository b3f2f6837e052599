// SPDX-License-Identifier: Apache-2.0
/** The S3 server beside SeaweedFS and Garage, and beside a plain file on a replicated volume. */
@NullMarked
package net.statemesh.bench.objects;

import org.jspecify.annotations.NullMarked;
