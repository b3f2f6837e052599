// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import java.io.IOException;
import java.nio.file.Path;

/** Where programs look up whom to trust. */
interface TrustStore {
    /** Who reads it, for people. */
    String readers();

    Path place();

    boolean holds(Authority authority) throws IOException;

    void add(Authority authority) throws IOException;

    void remove(Authority authority) throws IOException;
}
