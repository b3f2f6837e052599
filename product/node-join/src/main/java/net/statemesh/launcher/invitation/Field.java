// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.api.error.StateMeshException;

/** A value in an invitation's JSON, which says where it stands when it is not what it should be. */
record Field(String name, JsonNode value) {
    private static final int MAX_SHOWN_CHARS = 80;

    Field child(String key) {
        return new Field(name.isEmpty() ? key : name + "." + key, value.path(key));
    }

    boolean isAbsent() {
        return value.isMissingNode() || value.isNull();
    }

    <T> T parsed(Function<String, Optional<T>> parser, String accepted) {
        return Optional.ofNullable(value.textValue()).flatMap(parser).orElseThrow(() -> wrong(accepted));
    }

    String text(Predicate<String> good, String accepted) {
        return parsed(text -> Optional.of(text).filter(good), accepted);
    }

    /** False where it is absent. */
    boolean flag() {
        require(isAbsent() || value.isBoolean(), "true or false");
        return value.booleanValue();
    }

    /** Empty where it is absent. */
    <T> List<T> list(Function<Field, T> item) {
        require(isAbsent() || value.isArray(), "a list");
        return value.valueStream()
                .map(each -> item.apply(new Field(name, each)))
                .toList();
    }

    void require(boolean good, String accepted) {
        if (!good) {
            throw wrong(accepted);
        }
    }

    private StateMeshException wrong(String accepted) {
        String text = value.toString();
        String shown = text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "…" : text;
        return InvitationJson.malformed(
                name + " is " + (isAbsent() ? "missing" : shown) + "; the accepted value is " + accepted);
    }
}
