// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import picocli.CommandLine.Option;

/** Mixin for the static site flags of {@code deploy}. */
final class SiteFlags {
    @Option(
            names = "--single-page",
            description = "Serve index.html for unknown paths, as single-page applications need.")
    boolean singlePage;
}
