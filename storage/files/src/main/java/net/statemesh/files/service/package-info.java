// SPDX-License-Identifier: Apache-2.0
/**
 * The metadata service: connections, sessions and leases. Start with
 * {@link net.statemesh.files.service.MetadataService}.
 */
@NullMarked
package net.statemesh.files.service;

import org.jspecify.annotations.NullMarked;
