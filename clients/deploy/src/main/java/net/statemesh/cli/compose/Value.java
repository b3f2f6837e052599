// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * A part of a compose file that remembers where it was written, whichever files it was merged from.
 *
 * @param variables those that went into the text, with what each gave
 */
record Value(
        Kind kind,
        Place place,
        String text,
        Map<String, String> variables,
        List<Value> items,
        Map<String, Value> fields,
        Merging merging) {

    enum Kind {
        /** Not written, or written without a value. */
        NOTHING,
        TEXT,
        /** Its text is decimal, however it was written. */
        NUMBER,
        LIST,
        MAP
    }

    /** How it meets what earlier files say: without a tag, {@code !override}, {@code !reset}. */
    enum Merging {
        MERGE,
        OVERRIDE,
        RESET
    }

    static Value nothing(Place place) {
        return scalar(Kind.NOTHING, place, "", Map.of());
    }

    static Value text(Place place, String text) {
        return scalar(Kind.TEXT, place, text, Map.of());
    }

    static Value scalar(Kind kind, Place place, String text, Map<String, String> variables) {
        return new Value(kind, place, text, variables, List.of(), Map.of(), Merging.MERGE);
    }

    /** A part of this text. */
    Value part(String part) {
        return scalar(Kind.TEXT, place, part, variables);
    }

    Value withItems(List<Value> newItems) {
        return new Value(Kind.LIST, place, "", Map.of(), newItems, Map.of(), merging);
    }

    Value withFields(Map<String, Value> newFields) {
        return new Value(Kind.MAP, place, "", Map.of(), List.of(), newFields, merging);
    }

    Value with(String name, Value value) {
        Map<String, Value> more = new LinkedHashMap<>(fields);
        more.put(name, value);
        return withFields(more);
    }

    /** With the field changed, if it has a value. */
    Value change(String name, UnaryOperator<Value> change) {
        return get(name).isGiven() ? with(name, change.apply(get(name))) : this;
    }

    Value changeEach(BiFunction<String, Value, Value> change) {
        Map<String, Value> changed = new LinkedHashMap<>();
        fields.forEach((name, value) -> changed.put(name, change.apply(name, value)));
        return withFields(changed);
    }

    Value merging(Merging how) {
        return new Value(kind, place, text, variables, items, fields, how);
    }

    /** Nothing, at the place of the nearest that is there, for what is missing. */
    Value get(String... path) {
        Value at = this;
        for (String name : path) {
            at = at.fields.getOrDefault(name, nothing(at.place));
        }
        return at;
    }

    Value or(Value other) {
        return isGiven() ? this : other;
    }

    String textOr(String otherwise) {
        return isGiven() ? text : otherwise;
    }

    /** Its items, or itself where one may stand for a list. */
    List<Value> each() {
        return kind == Kind.LIST || !isGiven() ? items : List.of(this);
    }

    List<String> texts() {
        return each().stream().map(Value::text).toList();
    }

    boolean isGiven() {
        return kind != Kind.NOTHING;
    }

    boolean isScalar() {
        return kind == Kind.TEXT || kind == Kind.NUMBER;
    }

    boolean isTrue() {
        return text.matches("(?i)true|yes|y|on");
    }

    boolean isFalse() {
        return text.matches("(?i)false|no|n|off");
    }

    /** For messages. */
    String shown() {
        return switch (kind) {
            case NOTHING -> "empty";
            case LIST -> "a list";
            case MAP -> "a mapping";
            case TEXT, NUMBER -> Secrecy.BY_LOOKS.covers(this) ? "a secret value" : "'" + text + "'";
        };
    }

    @Override
    public String toString() {
        return kind + " at " + place;
    }
}
