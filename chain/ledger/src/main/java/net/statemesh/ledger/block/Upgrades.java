// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.block;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Reading;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.jspecify.annotations.Nullable;

/** The upgrades that a stored chain has executed. A chain without any runs the Cancun rules. */
public final class Upgrades {
    /** A list of block numbers, each followed by its timestamp and the name of a fork. Pruning leaves it alone. */
    private static final byte[] FORKS = Keys.of("evm-forks");
    /** Followed by a block number: a list of addresses, each followed by the code that the block installed. */
    private static final byte[] CODE = Keys.of("evm-code");

    /** When a fork took effect. */
    public record Activation(long block, long timestampSeconds, Fork fork) {}

    private Upgrades() {}

    /** Returns the rules of a block. For a block beyond the head, these are the rules of the head. */
    public static Fork forkAt(Reading reading, long block) {
        Fork fork = Fork.CANCUN;
        for (Activation each : activations(reading)) {
            if (each.block() <= block) {
                fork = each.fork();
            }
        }
        return fork;
    }

    /** Returns the activations, oldest first. */
    public static List<Activation> activations(Reading reading) {
        List<Activation> activations = new ArrayList<>();
        for (byte[] item : items(reading, FORKS)) {
            String fork = new String(item, 2 * Long.BYTES, item.length - 2 * Long.BYTES, StandardCharsets.US_ASCII);
            activations.add(new Activation(Keys.number(item, 0), Keys.number(item, Long.BYTES), Fork.valueOf(fork)));
        }
        return activations;
    }

    /** Returns the upgrade with which a block began, or null if it had none. */
    public static @Nullable Upgrade of(Reading reading, long block) {
        if (reading.get(Table.META, codeKey(block)) == null) {
            return null;
        }
        Map<Address, Bytes> code = new HashMap<>();
        for (byte[] item : items(reading, codeKey(block))) {
            code.put(Address.read(item, 0), Bytes.wrap(Arrays.copyOfRange(item, Address.BYTES, item.length)));
        }
        return new Upgrade(forkAt(reading, block), code);
    }

    public static void write(Reading reading, Header block, Upgrade upgrade, Writes writes) {
        List<byte[]> forks = new ArrayList<>(items(reading, FORKS));
        byte[] when = Keys.join(Keys.of(block.number()), Keys.of(block.timestampSeconds()));
        forks.add(Keys.join(when, Keys.of(upgrade.fork().name())));
        writes.put(Table.META, FORKS, PackedList.of(forks));
        List<byte[]> code = new ArrayList<>();
        new TreeMap<>(upgrade.code())
                .forEach((address, bytes) -> code.add(Keys.join(address.toBytes(), bytes.shared())));
        writes.put(Table.META, codeKey(block.number()), PackedList.of(code));
    }

    /** Removes the upgrade, if any, of a block that is rolled back. */
    public static void remove(Reading reading, long block, Writes writes) {
        List<byte[]> forks = new ArrayList<>(items(reading, FORKS));
        if (forks.removeIf(item -> Keys.number(item, 0) == block)) {
            writes.put(Table.META, FORKS, PackedList.of(forks));
            writes.remove(Table.META, codeKey(block));
        }
    }

    private static byte[] codeKey(long block) {
        return Keys.join(CODE, Keys.of(block));
    }

    private static List<byte[]> items(Reading reading, byte[] key) {
        byte[] packed = reading.get(Table.META, key);
        return packed == null
                ? List.of()
                : IntStream.range(0, PackedList.count(packed))
                        .mapToObj(index -> PackedList.item(packed, index))
                        .toList();
    }
}
