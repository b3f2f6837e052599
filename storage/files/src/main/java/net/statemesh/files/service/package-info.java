// SPDX-License-Identifier: Apache-2.0
/**
 * The metadata service: connections, sessions and leases. Start with
 * {@link net.statemesh.files.service.MetadataService}.
 *
 * <p>A mount renews two leases every second. The cache lease of 3 seconds lets it use cached metadata and accept
 * writes. The session lease of 15 seconds keeps its locks and admits its commits. The service pushes each change to the
 * mounts that may have cached it, and responds to the author when they have acknowledged it or their cache leases have
 * ended.
 *
 * <p>Each response is stored in the transaction of its change, so a repeated request is executed only once.
 */
@NullMarked
package net.statemesh.files.service;

import org.jspecify.annotations.NullMarked;
