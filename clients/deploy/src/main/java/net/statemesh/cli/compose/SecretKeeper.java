// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.Map;

/** Says in which Secret confidential values of a service are to be found. It writes none. */
@FunctionalInterface
public interface SecretKeeper {
    /** The name of a Secret with exactly these keys and contents. */
    String keep(String service, Map<String, byte[]> data);
}
