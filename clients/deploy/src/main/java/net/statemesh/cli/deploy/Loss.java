// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

/** What a deploy gives up only if the request says so. */
public enum Loss {
    /** A path is served without a password, a client certificate or an address list that it had. */
    GUARD,
    /** An empty volume or file system takes the place of one that has data. */
    VOLUME
}
