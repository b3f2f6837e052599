// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.statemesh.evm.translation.Program;
import net.statemesh.evm.translation.Translator;
import net.statemesh.evm.type.Fork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nobody can write a contract whose translation is much longer than an honest one's: a search for the worst finds nothing over the budget. */
@Tag("property")
@Tag("slow")
class TranslationSizeTest {
    private static final long SEED = Long.getLong("seed", 20_261_224);
    private static final int CLIMBS = Integer.getInteger("climbs", 8);
    private static final int STEPS = 25;
    private static final int CODE_BYTES = 3_000;
    private static final int FIRST_ITEMS = 40;
    private static final int LONGEST_PATTERN = 16;
    /** Bytes of the class for each byte of code: the budget, and the constants and tables that the class-file format adds. */
    private static final int MOST_PER_BYTE = 160;

    private static final int[] INSTRUCTIONS = IntStream.range(0, 256)
            .filter(opcode -> Opcode.isDefined(opcode)
                    && (opcode < Opcode.PUSH1 || opcode > Opcode.PUSH32)
                    && opcode != Opcode.STOP
                    && opcode != Opcode.JUMP
                    && opcode < Opcode.RETURN)
            .toArray();

    @Test
    void worstContractsStayWithinTheBudget() {
        Random random = new Random(SEED);
        int worst = 0;
        for (int climb = 0; climb < CLIMBS; climb++) {
            int[] pattern = random.ints(1 + random.nextInt(LONGEST_PATTERN), 0, INSTRUCTIONS.length)
                    .toArray();
            int highest = 0;
            for (int step = 0; step < STEPS; step++) {
                int[] mutant = pattern.clone();
                mutant[random.nextInt(mutant.length)] = random.nextInt(INSTRUCTIONS.length);
                int classBytes = classBytes(write(mutant, random));
                assertThat(classBytes)
                        .as("seed %d, climb %d, step %d: %s", SEED, climb, step, names(mutant))
                        .isLessThan(MOST_PER_BYTE * CODE_BYTES);
                if (classBytes >= highest) {
                    highest = classBytes;
                    pattern = mutant;
                }
            }
            worst = Math.max(worst, highest);
        }
        assertThat(worst).as("the search must get somewhere").isGreaterThan(50 * CODE_BYTES);
    }

    private static List<String> names(int[] pattern) {
        return Arrays.stream(pattern)
                .mapToObj(each -> Opcode.name(INSTRUCTIONS[each]))
                .toList();
    }

    /** The pattern again and again, over some items; jumps lead to any JUMPDEST. */
    private static byte[] write(int[] pattern, Random random) {
        byte[] code = new byte[CODE_BYTES];
        Arrays.fill(code, 0, FIRST_ITEMS, (byte) Opcode.GAS);
        List<Integer> targets = new ArrayList<>();
        List<Integer> operands = new ArrayList<>();
        int at = FIRST_ITEMS;
        for (int i = 0; at < CODE_BYTES - 4; i++) {
            int opcode = INSTRUCTIONS[pattern[i % pattern.length]];
            if (opcode == Opcode.JUMPI) {
                code[at] = (byte) Opcode.PUSH2;
                operands.add(at + 1);
                at += 3;
            } else if (opcode == Opcode.JUMPDEST) {
                targets.add(at);
            }
            code[at++] = (byte) opcode;
        }
        for (int operand : operands) {
            int target = targets.isEmpty() ? 0 : targets.get(random.nextInt(targets.size()));
            code[operand] = (byte) (target >>> 8);
            code[operand + 1] = (byte) target;
        }
        return code;
    }

    private static int classBytes(byte[] bytes) {
        Code code = new Code(bytes, Fork.OSAKA);
        Program program =
                new Program(code.bytes, code.size, code.jumpDestinations, code.charges, code.runs, 0, code.fork);
        return Translator.translate(program).classFile().size();
    }
}
