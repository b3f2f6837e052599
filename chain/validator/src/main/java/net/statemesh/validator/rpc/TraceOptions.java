// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses the options of {@code debug_trace…} that no tracer implements. */
final class TraceOptions {
    private static final List<String> COMMON =
            List.of("tracer", "tracerConfig", "limit", "enableMemory", "disableStack", "disableStorage");

    /** Tools send these by default. The node has its own limits, and its struct logs never include return data. */
    private static final Set<String> TOLERATED =
            Set.of("timeout", "reexec", "disableMemory", "enableReturnData", "disableReturnData");

    private static final Map<String, List<String>> BY_TRACER =
            Map.of("callTracer", List.of("onlyTopCall", "withLog"), "prestateTracer", List.of("diffMode"));

    private TraceOptions() {}

    /** Returns the options in this argument. {@code further} are those that only the calling method has. */
    static JsonNode of(Arguments arguments, int index, String... further) throws RpcException {
        JsonNode options = arguments.optional(index).orElseGet(JsonNodeFactory.instance::objectNode);
        try {
            KnownFields.require(
                    options, Stream.concat(COMMON.stream(), Stream.of(further)).toList(), TOLERATED);
            JsonNode config = options.path("tracerConfig");
            List<String> accepted = BY_TRACER.get(options.path("tracer").asText());
            if (accepted != null) {
                KnownFields.require(config, accepted, switchedOff(config));
            } else if (!config.isEmpty()) {
                throw new IllegalArgumentException("tracerConfig requires the tracer callTracer or prestateTracer");
            }
        } catch (IllegalArgumentException e) {
            throw RpcException.argument(index, "" + e.getMessage());
        }
        return options;
    }

    /** An option that is false asks for nothing. */
    private static Set<String> switchedOff(JsonNode config) {
        return config.propertyStream()
                .filter(option ->
                        option.getValue().isBoolean() && !option.getValue().booleanValue())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
