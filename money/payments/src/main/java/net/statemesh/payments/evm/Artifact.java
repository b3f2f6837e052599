// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.contracts.Abi;
import net.statemesh.contracts.SystemContract;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** A compiled contract. */
public final class Artifact {
    private final SystemContract errors;
    private final Abi abi;
    private final Bytes creationCode;

    private Artifact(JsonNode file) {
        errors = new SystemContract(Address.ZERO, Bytes.EMPTY, file.path("abi").toString());
        abi = new Abi(errors);
        creationCode = Bytes.ofHex(file.path("creation").asText());
    }

    /** Loads the compiler's output from the package of a class. */
    public static Artifact load(Class<?> owner, String name) {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name + ".json"), name)) {
            return new Artifact(
                    Json.parse(name, new String(in.readAllBytes(), StandardCharsets.UTF_8), JsonNode.class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Abi abi() {
        return abi;
    }

    /** A deployment, with constructor arguments of types such as {@code (address,uint256)}. */
    public Call creation(String types, Object... arguments) {
        byte[] encoded = Abi.encode(types, arguments);
        byte[] input = ByteBuffer.allocate(creationCode.size() + encoded.length)
                .put(creationCode.shared())
                .put(encoded)
                .array();
        return new Call(Optional.empty(), Bytes.wrap(input), BigInteger.ZERO, this::explain);
    }

    public Call call(Address contract, Bytes input) {
        return new Call(Optional.of(contract), input, BigInteger.ZERO, this::explain);
    }

    private Optional<String> explain(String revertData) {
        try {
            return errors.explain(Bytes.ofHex(revertData));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
