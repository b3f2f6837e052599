// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.protocol;

import java.time.Duration;

/** What a client knows about the builder's image. */
public final class BuilderPod {
    /** The name of the service image. */
    public static final String IMAGE = "builder";

    /** The main program of both containers. Its argument is the container's name. */
    public static final String HOLD = "/opt/statemesh/bin/hold";

    /** The container in which the steps run. The build replaces all of its files. */
    public static final String BUILD_CONTAINER = "build";

    /** The container that only keeps the builder's own files. */
    public static final String TOOLS_CONTAINER = "tools";

    /**
     * The program whose standard input and output are the {@link BuildChannel}. It runs in {@link #BUILD_CONTAINER}.
     */
    public static final String CONNECT = "/opt/statemesh/bin/connect";

    /** For a whole build. */
    public static final Duration TIME_LIMIT = Duration.ofHours(1);

    private BuilderPod() {}
}
