// SPDX-License-Identifier: Apache-2.0
/**
 * A POSIX file system over an S3 bucket. It does not use the Kubernetes API.
 *
 * <p>{@link net.statemesh.files.FileSystems} prepares a bucket, {@link net.statemesh.files.Mount} controls a mount, and
 * {@link net.statemesh.files.FileSystemAdmin} calls a running metadata service. To read the implementation, start with
 * {@code model.Request}.
 */
@NullMarked
package net.statemesh.files;

import org.jspecify.annotations.NullMarked;
