// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.contracts.AddressChecksum;

/** Finds and explains the mistakes that people make when they edit a network file. */
final class EditingMistakes {
    private EditingMistakes() {}

    /** Returns the addresses that are mistyped, or that an object lists twice in different spellings. Funds at them would be lost. */
    static List<String> inAddresses(String pointer, JsonNode value) {
        List<String> problems = new ArrayList<>();
        Set<String> names = new HashSet<>();
        value.forEachEntry((name, field) -> {
            String path = pointer + "/" + name;
            if (AddressChecksum.isWrong(name)
                    || (!pointer.equals("/code") && AddressChecksum.isWrong(field.asText()))) {
                problems.add(
                        path
                                + " has a wrong EIP-55 checksum, so the address is probably mistyped; if it is right, write it in lower case");
            }
            if (!names.add(name.toLowerCase(Locale.ROOT).replaceFirst("^0x", ""))) {
                problems.add(path + " is listed twice; keep one entry");
            }
            problems.addAll(inAddresses(path, field));
        });
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            problems.addAll(inAddresses(pointer + "/" + i, value.get(i)));
        }
        return problems;
    }

    /** Describes a refused field in the terms of the file, because Jackson's messages name Java classes. */
    static String explain(JsonMappingException refusal, JsonNode document) {
        String pointer = refusal.getPath().stream()
                .map(step -> "/" + (step.getFieldName() == null ? step.getIndex() : step.getFieldName()))
                .collect(Collectors.joining());
        JsonNode value = document.at(pointer);
        return (pointer.isEmpty() ? "" : pointer + ": ")
                + switch (refusal) {
                    case UnrecognizedPropertyException unknown ->
                        "the field is unknown; accepted: "
                                + Stream.concat(
                                                unknown.getKnownPropertyIds().stream()
                                                        .map(Object::toString),
                                                NetworkAccess.FIELDS.stream()
                                                        .filter(_ -> refusal.getPath()
                                                                        .size()
                                                                == 1))
                                        .sorted()
                                        .collect(Collectors.joining(", "));
                    case MismatchedInputException _ when value.isMissingNode() -> "the field is missing";
                    case MismatchedInputException mismatch
                    when mismatch.getTargetType() != null
                            && mismatch.getTargetType().isPrimitive() -> value + " is not a whole number";
                    default ->
                        refusal.getCause() instanceof IllegalArgumentException cause
                                ? cause.getMessage()
                                : refusal.getOriginalMessage();
                };
    }
}
