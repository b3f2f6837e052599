// SPDX-License-Identifier: Apache-2.0
/**
 * A thin Kubernetes API client on the JDK's HTTP client. A general client library would add most of a second to the
 * startup of every command.
 */
@NullMarked
package net.statemesh.cli.client;

import org.jspecify.annotations.NullMarked;
