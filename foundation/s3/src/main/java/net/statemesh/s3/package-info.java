// SPDX-License-Identifier: Apache-2.0
/** A client for buckets that customers name. Start with {@link net.statemesh.s3.S3Folder}. */
@NullMarked
package net.statemesh.s3;

import org.jspecify.annotations.NullMarked;
