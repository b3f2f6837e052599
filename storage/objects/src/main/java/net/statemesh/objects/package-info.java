// SPDX-License-Identifier: Apache-2.0
/**
 * The S3 server of one project. It stores objects in one folder and knows nothing about Kubernetes or replication.
 *
 * <p>Start at {@link net.statemesh.objects.ObjectServer}. A request passes through {@code http}, {@code auth} and
 * {@code s3} to {@code store}.
 */
@NullMarked
package net.statemesh.objects;

import org.jspecify.annotations.NullMarked;
