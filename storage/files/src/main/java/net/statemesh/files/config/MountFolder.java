// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.config;

import java.nio.file.Path;

/** The files in the state folder of a mount, through which its controller, its holder and its daemon communicate. */
public record MountFolder(Path path) {
    /** The descriptor of {@code /dev/fuse} that the daemon inherits from the holder. */
    public static final int DESCRIPTOR = 3;

    public Path config() {
        return path.resolve("mount.json");
    }

    public Path access() {
        return path.resolve("access.json");
    }

    /** The script that becomes the daemon. The holder reads it at every start, so an upgrade needs no new holder. */
    public Path command() {
        return path.resolve("daemon.sh");
    }

    public Path log() {
        return path.resolve("daemon.log");
    }

    public Path holderPid() {
        return path.resolve("holder.pid");
    }

    /** Everything that is valid only for one kernel connection. It is emptied before a new holder starts. */
    public Path connection() {
        return path.resolve("connection");
    }

    /** Holds the PID of the last daemon that has opened the file system. */
    public Path ready() {
        return connection().resolve("ready");
    }

    /** Holds a {@link Failure} while the daemon cannot open the file system. */
    public Path failure() {
        return connection().resolve("failure.json");
    }
}
