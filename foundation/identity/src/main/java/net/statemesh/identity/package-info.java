// SPDX-License-Identifier: Apache-2.0
/**
 * X.509 certificate authorities and the certificates that the components of a zone use for mutual TLS.
 *
 * <p>Start with {@link net.statemesh.identity.CertificateAuthority}, which issues an
 * {@link net.statemesh.identity.Identity}: a certificate chain and its private key.
 * {@link net.statemesh.identity.PemFiles} stores them, and {@link net.statemesh.identity.Kubeconfig} writes a
 * kubeconfig for one. Users do not get certificates, because Kubernetes cannot revoke one; they get service account
 * tokens.
 */
@NullMarked
package net.statemesh.identity;

import org.jspecify.annotations.NullMarked;
