// SPDX-License-Identifier: Apache-2.0
/** The catalog of a zone's volumes: kept by a few voters with Apache Ratis, asked by all nodes and the controller. */
@NullMarked
package net.statemesh.storage.catalog;

import org.jspecify.annotations.NullMarked;
