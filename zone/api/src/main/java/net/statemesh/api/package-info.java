// SPDX-License-Identifier: Apache-2.0
/**
 * The API types that all components of a zone share: custom resources, labels, annotations, reasons and zone settings.
 *
 * <p>Start with {@code application.ApplicationSpec}, which describes what a customer deploys. Each other resource has
 * its own package. The package {@code validation} holds the rules that a schema cannot express, and {@code crd} loads
 * the CRDs that are generated from these types. This module contains no controller logic.
 *
 * <p>A replica's pod has the labels {@code statemesh.net/project}, {@code statemesh.net/application},
 * {@code statemesh.net/application-id} and {@code statemesh.net/revision}, an owner reference to its Application, and
 * no service account token.
 */
@NullMarked
package net.statemesh.api;

import org.jspecify.annotations.NullMarked;
