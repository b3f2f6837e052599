// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;

/**
 * Applies seeded operations to a local folder, and each of them to one of several clients. Another client must at once see what the local folder
 * shows. There are few names, so that the clients' caches always hold what changes.
 */
final class Scenario {
    private static final String REFUSED = "refused";
    private static final int MIB = 1 << 20;

    private interface Step {
        Object on(Tree tree) throws IOException;
    }

    private interface Change {
        void on(Tree tree) throws IOException;
    }

    private final long seed;
    private final Random random;
    private final Folder local;
    private final List<? extends Tree> clients;
    private int steps;
    private int acceptedChanges;

    Scenario(long seed, Folder local, List<? extends Tree> clients) {
        this.seed = seed;
        this.local = local;
        this.clients = clients;
        random = new Random(seed);
    }

    void run(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            String path = path();
            String other = path();
            Change change = change(path, other);
            int author = random.nextInt(clients.size());
            steps++;
            acceptedChanges += compare(clients.get(author), path + " and " + other, tree -> {
                        change.on(tree);
                        return "done";
                    })
                    ? 1
                    : 0;
            Tree observer = clients.get((author + 1) % clients.size());
            compare(observer, path, tree -> tree.describe(path));
            compare(observer, other, tree -> tree.describe(other));
        }
    }

    /** Also rules out a scenario in which nearly everything was refused. */
    void assertSameAs(Tree tree) throws IOException {
        assertThat(tree.describe("")).as("seed %d", seed).isEqualTo(local.describe(""));
        assertThat(acceptedChanges).isGreaterThan(steps / 5);
    }

    private Change change(String path, String other) {
        // The offsets gather at the start and around the end of the first slot. A large write is uploaded, and a small
        // one is staged.
        int offset = random.nextInt(40_000) + (random.nextInt(5) == 0 ? MIB - 20_000 : 0);
        byte[] data = new byte[1 + random.nextInt(random.nextInt(5) == 0 ? 400_000 : 20_000)];
        if (random.nextBoolean()) {
            random.nextBytes(data);
        } else {
            Arrays.fill(data, (byte) random.nextInt());
        }
        return switch (random.nextInt(14)) {
            case 0, 1, 2, 3 -> tree -> tree.write(path, offset, data);
            case 4 -> tree -> tree.write(path, Tree.END, data);
            case 5 -> tree -> tree.resize(path, offset);
            case 6, 7 -> tree -> tree.mkdir(path);
            case 8 -> tree -> tree.link(path, other);
            case 9, 10, 11 -> tree -> tree.rename(path, other);
            default -> tree -> tree.remove(path);
        };
    }

    private String path() {
        String name = Character.toString('a' + random.nextInt(4));
        return random.nextInt(3) == 0 ? path() + "/" + name : name;
    }

    /** Returns whether the step was accepted. Only a mount has to refuse for the same reason, because the kernel checks some of them. */
    private boolean compare(Tree client, String paths, Step step) throws IOException {
        String expected = outcome(local, step);
        boolean isRefused = expected.startsWith(REFUSED);
        assertThat(outcome(client, step))
                .as("seed %d, step %d, on %s", seed, steps, paths)
                .isEqualTo(isRefused && !(client instanceof Folder) ? REFUSED : expected);
        return !isRefused;
    }

    private static String outcome(Tree tree, Step step) {
        try {
            return step.on(tree).toString();
        } catch (IOException e) {
            return REFUSED + ": " + e.toString().replace(((Folder) tree).root().toString(), "");
        } catch (ErrnoException e) {
            return e.errno() == Errno.EIO || e.errno() == Errno.ESTALE ? e.toString() : REFUSED;
        }
    }
}
