// SPDX-License-Identifier: Apache-2.0
/**
 * Describes the long-running processes of a machine, and runs them as systemd units. Start with
 * {@link net.statemesh.cluster.service.Services}.
 */
@NullMarked
package net.statemesh.cluster.service;

import org.jspecify.annotations.NullMarked;
