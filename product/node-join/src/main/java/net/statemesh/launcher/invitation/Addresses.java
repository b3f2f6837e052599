// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Addresses as an invitation may have them. Pure: no name is looked up. */
final class Addresses {
    private Addresses() {}

    /** An HTTPS URL without a password, which would end up in files that all can read. */
    static Optional<URI> https(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url ->
                            "https".equals(url.getScheme()) && url.getHost() != null && url.getUserInfo() == null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
