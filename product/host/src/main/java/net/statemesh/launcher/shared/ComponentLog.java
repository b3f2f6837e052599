// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.shared;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.LineFormatter;

/**
 * Writes each line into the log of the component whose thread produced it. A thread belongs to the component that created it. Libraries also
 * run callbacks on threads of their own, and there the logger's name decides. All other lines go to the log of the process.
 */
final class ComponentLog extends Handler {
    private static final InheritableThreadLocal<Owner> OWNER = new InheritableThreadLocal<>();
    private static final Map<String, Owner> BY_LOGGER = new ConcurrentHashMap<>();
    private static final LineFormatter FORMAT = new LineFormatter();
    /** Under systemd, the journal gets a copy of each line. */
    private static final boolean HAS_JOURNAL = System.getenv("JOURNAL_STREAM") != null;

    private record Owner(ZoneFolder folder, String component) {}

    static void install() {
        Logger root = Logger.getLogger("");
        Stream.of(root.getHandlers()).forEach(root::removeHandler);
        root.addHandler(new ComponentLog());
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> root.log(Level.SEVERE, "event=thread-failed thread=" + thread.getName(), failure));
    }

    /** Assigns the current thread, and the threads that it creates, to a component. */
    static void assign(ZoneFolder folder, String component, List<String> loggers) {
        OWNER.set(new Owner(folder, component));
        loggers.forEach(prefix -> BY_LOGGER.put(prefix, OWNER.get()));
    }

    @Override
    public void publish(LogRecord entry) {
        Owner owner = OWNER.get();
        for (Map.Entry<String, Owner> known : BY_LOGGER.entrySet()) {
            if (owner == null && String.valueOf(entry.getLoggerName()).startsWith(known.getKey())) {
                owner = known.getValue();
            }
        }
        if (owner == null) {
            System.err.print(FORMAT.format(entry));
        } else {
            write(owner.folder(), owner.component(), entry);
        }
    }

    /** It opens the file for each line, so that the file can be rotated or deleted at any time. */
    static void write(ZoneFolder folder, String component, LogRecord entry) {
        String line = FORMAT.format(entry);
        boolean isCopied = HAS_JOURNAL;
        try (OutputStream log = new FileOutputStream(folder.log(component).toFile(), true)) {
            log.write(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            isCopied = true;
        }
        if (isCopied) {
            System.err.print(component + ": " + line);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
