// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import com.esaulpaugh.headlong.abi.ABIJSON;
import com.esaulpaugh.headlong.abi.ABIType;
import com.esaulpaugh.headlong.abi.ArrayType;
import com.esaulpaugh.headlong.abi.Function;
import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import java.lang.reflect.Array;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * The functions of a contract, as its compiled ABI declares them. The headlong library encodes and decodes; this class converts our types.
 * A struct or an array is a {@link List}. A value that does not fit its type is an {@link IllegalArgumentException}.
 */
public final class Abi {
    private final Map<String, List<Function>> overloads;

    public Abi(SystemContract contract) {
        overloads =
                ABIJSON.parseNormalFunctions(contract.abi()).stream().collect(Collectors.groupingBy(Function::getName));
    }

    /** Encodes a call. */
    public Bytes call(String name, Object... arguments) {
        Function function = function(name, arguments.length);
        return Bytes.wrap(function.encodeCall(tuple(function.getInputs(), List.of(arguments)))
                .array());
    }

    /** Calls a view; {@code contract} maps the input of a call to its output. */
    public AbiValues view(UnaryOperator<Bytes> contract, String name, Object... arguments) {
        return AbiValues.decode(
                function(name, arguments.length).getOutputs(),
                contract.apply(call(name, arguments)).shared());
    }

    /** Solidity's {@code keccak256(abi.encode(values))}, for types such as {@code (uint256,address)}. */
    public static Word digest(String types, Object... values) {
        return Keccak256.hash(encode(types, values));
    }

    /** Solidity's {@code abi.encode(values)}. */
    public static byte[] encode(String types, Object... values) {
        TupleType<Tuple> type = TupleType.parse(types);
        return type.encode(tuple(type, List.of(values))).array();
    }

    /** The arguments in an input, if it is a well-formed call of this function. */
    public Optional<AbiValues> arguments(String name, Bytes input) {
        try {
            return overloads.getOrDefault(name, List.of()).stream()
                    .filter(function -> input.toString().startsWith("0x" + function.selectorHex()))
                    .findFirst()
                    .map(function -> AbiValues.decode(
                            function.getInputs(),
                            Arrays.copyOfRange(input.shared(), Function.SELECTOR_LEN, input.size())));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Solidity's {@code keccak256(bytes(text))}. */
    public static Word hash(String text) {
        return Keccak256.hash(text.getBytes(StandardCharsets.UTF_8));
    }

    private Function function(String name, int arguments) {
        return overloads.getOrDefault(name, List.of()).stream()
                .filter(function -> function.getInputs().size() == arguments)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the ABI has no function " + name + " with " + arguments + " arguments"));
    }

    private static Tuple tuple(TupleType<?> type, List<?> values) {
        return Tuple.from(IntStream.range(0, values.size())
                .mapToObj(i -> convert(type.get(i), values.get(i)))
                .toArray());
    }

    private static Object convert(ABIType<?> type, Object value) {
        return switch (value) {
            case List<?> fields when type instanceof TupleType<?> struct -> tuple(struct, fields);
            case List<?> items when type instanceof ArrayType<?, ?, ?> array -> array(array, items);
            case Address address ->
                com.esaulpaugh.headlong.abi.Address.wrap(
                        com.esaulpaugh.headlong.abi.Address.toChecksumAddress(address.toString()));
            case Bytes bytes -> bytes.shared();
            case Word word -> type.clazz().equals(byte[].class) ? word.toBytes() : number(type, word.toBigInteger());
            case BigInteger number -> number(type, number);
            case Number number -> number(type, BigInteger.valueOf(number.longValue()));
            default -> value;
        };
    }

    private static Object array(ArrayType<?, ?, ?> type, List<?> items) {
        Object array = Array.newInstance(type.clazz().getComponentType(), items.size());
        for (int i = 0; i < items.size(); i++) {
            Array.set(array, i, convert(type.getElementType(), items.get(i)));
        }
        return array;
    }

    private static Object number(ABIType<?> type, BigInteger number) {
        if (number.signum() < 0 || number.bitLength() > type.asUnitType().getBitLength()) {
            throw new IllegalArgumentException(number + " is not a " + type);
        }
        return switch (type.typeCode()) {
            case ABIType.TYPE_CODE_INT -> Integer.valueOf(number.intValue());
            case ABIType.TYPE_CODE_LONG -> Long.valueOf(number.longValue());
            default -> number;
        };
    }
}
