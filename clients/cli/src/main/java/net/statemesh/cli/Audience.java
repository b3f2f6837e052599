// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;

/**
 * The reader of an error. Errors give their next steps for the administrator of an embedded zone, and {@link #adapt}
 * replaces or drops those that this reader cannot take.
 */
enum Audience {
    /** The administrator of an embedded zone on this machine, or a person who has no zone yet. */
    LOCAL,
    /** The administrator of a zone of {@code up --engine kubernetes}. */
    LOCAL_KUBERNETES,
    CONTROL_MACHINE,
    /** A person who has only credentials of the zone. */
    USER,
    DEPLOY_TOKEN;

    private static final Pattern ZONE_STEP = Pattern.compile("(?:as the zone administrator: )?statemesh "
            + "(?:status|doctor|(?<up>up)(?<options> --.*)?|logs (?<component>master|billing|ingress|prometheus))");
    private static final Pattern LOOPBACK_SERVER = Pattern.compile("server\"?: *\"?https://(127\\.|localhost:)");
    private static final String ASK_TO_CHECK = "if this lasts, ask the zone administrator to check the zone";

    static Audience of(Session session) {
        try {
            ZoneContext context = session.context();
            return context.token().isPresent() ? DEPLOY_TOKEN : of(context.credentialsFolder());
        } catch (StateMeshException | IOException _) {
            return LOCAL;
        }
    }

    private static Audience of(Path folder) throws IOException {
        if (Files.exists(folder.resolve("control.json"))) {
            return CONTROL_MACHINE;
        }
        if (Files.exists(folder.resolve("zone.json"))) {
            return Files.exists(folder.resolve("kubernetes")) ? LOCAL_KUBERNETES : LOCAL;
        }
        // The file is not parsed, because that could run its credential plugin again.
        String kubeconfig = Files.readString(folder.resolve("kubeconfig"));
        boolean administersLocalZone = kubeconfig.contains("client-certificate")
                && LOOPBACK_SERVER.matcher(kubeconfig).find();
        return administersLocalZone ? LOCAL : USER;
    }

    List<String> adapt(List<String> steps) {
        return steps.stream().flatMap(this::adapt).distinct().toList();
    }

    private Stream<String> adapt(String step) {
        if (this == DEPLOY_TOKEN && step.startsWith("statemesh apps delete ")) {
            return Stream.empty();
        }
        Matcher parts = ZONE_STEP.matcher(step);
        if (!parts.matches()) {
            return Stream.of(step);
        }
        boolean changesZone = parts.group("options") != null;
        String component = parts.group("component");
        return Stream.of(
                switch (this) {
                    case LOCAL -> step;
                    case LOCAL_KUBERNETES ->
                        component == null ? step : "statemesh dev node exec control-1 -- " + hostLogs(component);
                    case CONTROL_MACHINE -> {
                        if (component != null) {
                            yield hostLogs(component);
                        }
                        if (changesZone) {
                            yield "statemesh zone create --help lists the zone's settings";
                        }
                        yield parts.group("up") == null ? "statemesh host status" : "statemesh host start";
                    }
                    case USER, DEPLOY_TOKEN ->
                        changesZone ? "ask the zone administrator to turn this on" : ASK_TO_CHECK;
                });
    }

    private static String hostLogs(String component) {
        return "statemesh host logs " + (component.equals("master") ? "zone-master" : component);
    }
}
