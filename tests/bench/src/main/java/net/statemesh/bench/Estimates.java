// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import static java.util.Map.entry;

import java.util.Map;

/**
 * The estimated durations with default settings on two CPUs. Each adds an allowance for setup to the work in its comment. Correct them with the
 * elapsed time that a run prints.
 */
final class Estimates {
    static final Map<String, Integer> MINUTES = Map.ofEntries(
            entry("apiserver", 3), // windows of 25 s
            entry("billing", 2), // 2 periods of up to 46 s
            entry("chain", 5), // 150 + 60 + 30 s
            entry("chain-catch-up", 8), // writing the history, then 188 + 19 s
            entry("chain-idle", 10), // 9,600 blocks in virtual time
            entry("chain-kills", 6), // 20 recoveries of up to 14 s
            entry("changes", 3), // 700 changes
            entry("directory", 1), // 5 rounds of 1 s
            entry("egress", 2), // 20 windows of 3 s
            entry("evm", 3), // 5 loads of 29 rounds
            entry("evm-dear", 2), // 12 searches of 12 steps
            entry("failover", 4), // a start of 46 s, and 131 s of requests
            entry("failover-billing", 10), // 3 control machines, and 6 losses of 25 s
            entry("failover-enrolled", 10), // a start of 96 s, and 20 losses of 8.5 s, each with a restart
            entry("failover-gateway", 3), // 5 rounds
            entry("failover-kubernetes", 7), // 235 s of requests
            entry("failover-volume", 17), // two zones, each with 20 losses and a restart after each
            entry("failover-wan", 30), // 20 losses of about 75 s each
            entry("files", 5), // 7 rounds
            entry("first-use", 6), // a start of 96 s, and four commands of up to a minute
            entry("lachesis", 2), // 17 passes
            entry("mesh", 4), // 14 windows of 4 s, then membership changes
            entry("mesh-kernel", 3), // 2 JVMs start in a guest, then 30 windows of 2 s
            entry("mesh-membership", 2), // 13 rounds of 1 s
            entry("mounted-volumes", 6), // 240 s of windows
            entry("network", 3), // 81 windows of 1 s
            entry("objects", 4), // 13 rounds
            entry("objects-large", 3), // 4 rounds of 512 MiB
            entry("pod-start", 3), // a start of 96 s, and 14 pods
            entry("region", 4), // 7 rounds with windows of 3 s
            entry("router", 14), // 7 loads of 88 s, then route changes
            entry("scale", 25), // 2 sizes, each with 150 deploys, a restart and billing periods
            entry("scheduler", 5), // no fixed windows
            entry("takeover", 3), // 20 rounds
            entry("tour", 8), // two starts and two trainings
            entry("tower-heartbeats", 3), // 480 heartbeats
            entry("tower-kills", 10), // 200 restarts
            entry("towers", 3), // 3 epochs of 10,000 towers
            entry("vdf", 3), // 150 rounds, and a proof of 2^20 squarings
            entry("vms", 6), // 3 rounds of each measurement
            entry("volume-faults", 60), // 200 faults of up to 7 s, each with a recovery
            entry("volumes", 3)); // 156 s of windows

    private Estimates() {}
}
