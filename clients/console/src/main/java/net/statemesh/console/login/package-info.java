// SPDX-License-Identifier: Apache-2.0
/**
 * Signing in by wallet, OIDC, token or link, and the logins that result. A login is a Kubernetes service account token,
 * which the browser keeps in a cookie. Start with {@link net.statemesh.console.login.LoginRoutes}.
 */
@NullMarked
package net.statemesh.console.login;

import org.jspecify.annotations.NullMarked;
