// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.contracts.Abi;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * The committee and limits of a route. The contracts enforce the same rules, and this class explains them before gas is
 * spent.
 */
public record Policy(List<Member> attesters, int threshold, List<Address> guardians, Limits limits) {
    static final String TYPE = "(address[],bytes32[],uint8,address[],(uint64,uint64,uint64,uint32,uint64,uint64))";
    private static final int MAX_MEMBERS = 32;
    private static final long MAX_CAP_MICROS = (1L << 56) - 1;

    /**
     * An attester.
     *
     * @param operator the organization that holds the key
     * @param url where it serves its signatures
     */
    public record Member(String operator, Address address, String url) {
        public Member {
            check(
                    operator.matches("[a-z0-9.-]{1,63}"),
                    "operator must be 1 to 63 lower-case letters, digits, dots or hyphens");
            check(
                    url.matches("https?://\\S*[^/\\s]"),
                    "url must start with http:// or https://, and must not end with a slash");
        }
    }

    /** Transfers above {@code largeMicros} wait for {@code delaySeconds}. */
    public record Limits(
            long minimumMicros,
            long largeMicros,
            long perTransferMicros,
            int delaySeconds,
            long hourlyMicros,
            long dailyMicros) {
        public Limits {
            check(
                    0 < minimumMicros
                            && minimumMicros <= largeMicros
                            && largeMicros <= perTransferMicros
                            && perTransferMicros <= hourlyMicros
                            && hourlyMicros <= dailyMicros,
                    "the amounts must satisfy 0 < minimumMicros <= largeMicros <= perTransferMicros <= hourlyMicros <= dailyMicros");
            check(
                    dailyMicros <= MAX_CAP_MICROS,
                    "dailyMicros is " + dailyMicros + ", but it must be at most " + MAX_CAP_MICROS);
            check(delaySeconds > 0, "delaySeconds is " + delaySeconds + ", but it must be positive");
        }
    }

    public Policy {
        attesters = List.copyOf(attesters);
        guardians = List.copyOf(guardians);
        int count = attesters.size();
        check(
                count <= MAX_MEMBERS && !guardians.isEmpty() && guardians.size() <= MAX_MEMBERS,
                "attesters and guardians must each have 1 to " + MAX_MEMBERS + " entries");
        check(
                3L * threshold >= 2L * count && threshold < count,
                "threshold is " + threshold + " of " + count
                        + " attesters, but it must be at least two thirds of them and not all, such as 4 of 6");
        check(
                attesters.stream().map(Member::operator).distinct().count() == count,
                "each attester must have a different operator");
        check(
                Stream.concat(attesters.stream().map(Member::address), guardians.stream())
                                .filter(address -> !address.equals(Address.ZERO))
                                .distinct()
                                .count()
                        == count + (long) guardians.size(),
                "the addresses of attesters and guardians must all differ, and must not be zero");
    }

    public Word hash() {
        return Abi.digest("(" + TYPE + ")", struct());
    }

    List<Object> struct() {
        return List.of(
                attesters.stream().map(Member::address).toList(),
                attesters.stream().map(member -> Abi.hash(member.operator())).toList(),
                threshold,
                guardians,
                List.of(
                        limits.minimumMicros,
                        limits.largeMicros,
                        limits.perTransferMicros,
                        limits.delaySeconds,
                        limits.hourlyMicros,
                        limits.dailyMicros));
    }

    private static void check(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }
}
