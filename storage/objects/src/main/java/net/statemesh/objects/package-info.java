// SPDX-License-Identifier: Apache-2.0
/**
 * The S3 server of one project. It stores objects in one folder and knows nothing about Kubernetes or replication.
 *
 * <p>Start at {@link net.statemesh.objects.ObjectServer}. A request passes through {@code http}, {@code auth} and
 * {@code s3} to {@code store}.
 *
 * <p>The controller sends a declaration of all buckets and keys, and the server stores the last one, so it keeps
 * serving alone. It erases only a bucket that the declaration lists as deleted, and not while object lock protects any
 * of its versions.
 */
@NullMarked
package net.statemesh.objects;

import org.jspecify.annotations.NullMarked;
