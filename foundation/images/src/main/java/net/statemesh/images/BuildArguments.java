// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Passes {@code ARG} values to buildah through its environment, which other users cannot read. Reserved names are the
 * exception, and their values appear on the command line.
 */
record BuildArguments(List<String> flags, Map<String, String> environment) {
    /** These variables would affect buildah or its children, so they are passed as arguments instead. */
    private static final Pattern RESERVED_NAMES = Pattern.compile(
            "PATH|HOME|USER|TMP(DIR)?|LANG(UAGE)?|TZ(DIR)?|(ALL|FTP|HTTPS?|NO)_PROXY|SOURCE_DATE_EPOCH|REGISTRY_AUTH_FILE"
                    + "|GO(DEBUG|GC|MAXPROCS|MEMLIMIT|TRACEBACK)|(LOC|NLS)PATH|HOSTALIASES|LOCALDOMAIN|NOTIFY_SOCKET|GNUPGHOME"
                    + "|(_|LD_|LC_|GLIBC_|GCONV_|MALLOC_|RES_|XDG_|DBUS_|LISTEN_|SSL_CERT_|SSH_AUTH_|GIT_(CONFIG|SSH|EXEC|PROXY|ASKPASS)"
                    + "|BUILDAH_|CONTAINERS?_|REGISTRIES_|STORAGE_(DRIVER|OPTS)|DOCKER_(CONFIG|HOST)|CNI_|NETAVARK_|XTABLES_|OCICRYPT_).*",
            Pattern.CASE_INSENSITIVE);

    static BuildArguments of(Map<String, String> arguments) {
        List<String> flags = new ArrayList<>();
        Map<String, String> environment = new HashMap<>();
        arguments.forEach((name, value) -> {
            if (RESERVED_NAMES.matcher(name).matches()) {
                flags.add("--build-arg=" + name + "=" + value);
            } else {
                flags.add("--build-arg=" + name);
                environment.put(name, value);
            }
        });
        return new BuildArguments(List.copyOf(flags), Map.copyOf(environment));
    }

    @Override
    public String toString() {
        return "BuildArguments[…]";
    }
}
