// SPDX-License-Identifier: Apache-2.0
/** The process that attests, relays and watches, with its configuration and its HTTP API. */
@NullMarked
package net.statemesh.bridge.service;

import org.jspecify.annotations.NullMarked;
