// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import java.time.Duration;

/** A machine in virtual time, with 100 clock ticks per second. */
final class FakeHost implements Host {
    int userPercent;
    int stealPercent;
    boolean readable = true;

    private Duration now = Duration.ZERO;
    private long user;
    private long steal;

    @Override
    public String proc(String file) {
        if (!readable) {
            return "";
        }
        return switch (file) {
            case "stat" -> "cpu  %s 0 0 %s 0 0 0 %s 0 0\n".formatted(user, 100 * now.toSeconds() - user - steal, steal);
            case "cpuinfo" -> "model\t\t: 85\nmodel name\t: Example CPU\n";
            case "loadavg" -> "23.50 9.00 4.00 1/200 300\n";
            default -> "";
        };
    }

    @Override
    public long nanoTime() {
        return now.toNanos();
    }

    @Override
    public void pause(Duration duration) {
        now = now.plus(duration);
        user += userPercent * duration.toSeconds();
        steal += stealPercent * duration.toSeconds();
    }
}
