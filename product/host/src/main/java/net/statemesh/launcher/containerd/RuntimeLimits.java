// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import java.nio.file.Path;
import net.statemesh.cluster.service.Service;

/** Sets the limits of containers each time that containerd starts, with or without systemd. */
public final class RuntimeLimits {
    /** Without CAP_SYS_RESOURCE, the inherited hard limit can be lower than both values. */
    private static final String OPEN_FILES =
            "{ ulimit -n 524288; ulimit -Sn 65536 || ulimit -Sn $(ulimit -Hn); } 2>/dev/null; exec \"$@\"";

    /** With cgroup v2, each container takes one of root's inotify instances, of which Linux allows 128. */
    private static final String INOTIFY = "raise() { [ $(cat \"$0/$1\") -ge $2 ] || echo $2 > \"$0/$1\"; }; "
            + "raise max_user_instances 8192; raise max_user_watches 524288; exec \"$@\"";

    private RuntimeLimits() {}

    public static Service withOpenFiles(Service service) {
        return service.wrappedIn("sh", "-c", OPEN_FILES, "sh");
    }

    /** Raises settings of the whole kernel, and never lowers them. The service also starts if they are read-only. */
    public static Service withInotify(Service service, Path settings) {
        return service.wrappedIn("sh", "-c", INOTIFY, settings.toString());
    }
}
