// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

/**
 * How the pods of one node responded to the zone's latest probes. It covers only pods that their owners cannot silence.
 *
 * @param fastestMillis the best response time, so that one busy pod does not make its node look slow; 0 if none responded
 */
public record PodResponses(int responding, int silent, long fastestMillis) {
    public static final PodResponses NONE = new PodResponses(0, 0, 0);

    public PodResponses plus(PodResponses other) {
        long fastest = responding == 0 || other.responding == 0
                ? Math.max(fastestMillis, other.fastestMillis)
                : Math.min(fastestMillis, other.fastestMillis);
        return new PodResponses(responding + other.responding, silent + other.silent, fastest);
    }
}
