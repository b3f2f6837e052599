// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;

/**
 * Recognizes the variables that belong in a Secret, because every user who can read an Application sees its other
 * variables. It guesses from names and patterns, so it can miss a credential.
 */
public final class Credentials {
    private static final Pattern NAME = Pattern.compile(
            "(?i)PASS|SECRET|TOKEN|CREDENTIAL|PRIVATE|SALT|[_.-]PWD?$|KEYS?($|[_.-])|(^|[_.-])(DSN|AUTH)$");
    private static final Pattern PASSWORD =
            Pattern.compile("://[^/\\s:@]*+:[^\\s@]++@|(?i:(password|pwd)=[^\\s$])|PRIVATE KEY-----");
    private static final String HOST = "$(" + EnvVariable.INGRESS_DOMAIN + ")";

    private Credentials() {}

    public static boolean isName(String variable) {
        return NAME.matcher(variable).find() && !variable.endsWith("_FILE");
    }

    /** Whether the text has a private key, or a password in a URL or a connection string. */
    public static boolean hasPassword(String text) {
        return PASSWORD.matcher(text).find();
    }

    /** Returns the variables that look like credentials. One that names the generated host is an address. */
    public static Map<String, String> among(Map<String, String> variables) {
        Map<String, String> found = new TreeMap<>();
        variables.forEach((name, value) -> {
            if (hasPassword(value) && value.contains(HOST)) {
                throw new StateMeshException(
                        CliErrors.USAGE,
                        "The variable " + name + " contains a password, so it is stored in a Secret, where " + HOST
                                + " is not expanded.",
                        "write the host name itself, which statemesh apps info shows");
            }
            if (hasPassword(value) || (isName(name) && !value.isEmpty() && !value.contains(HOST))) {
                found.put(name, value);
            }
        });
        return found;
    }
}
