// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.protocol;

/** What a client knows about the builder's image. */
public final class BuilderPod {
    /** The name of the service image. */
    public static final String IMAGE = "builder";

    /** The folder that holds the builder. Everything else in its container makes way for the image that is being built. */
    public static final String HOME = "/.statemesh";

    /** The program whose standard input and output are the {@link BuildChannel}. */
    public static final String CONNECT = HOME + "/connect";

    private BuilderPod() {}
}
