// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.ConnectTimeoutException;
import javax.net.ssl.SSLException;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.PathRoute;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that a request has failed to reach, and where it goes next. Where all of them have been tried, and some only did not
 * answer in time, they are asked anew: a listen queue that was full may have room again.
 */
final class Tries {
    private static final int MAX_REPLICAS = 3;
    private static final long MILLIS_PER_SECOND = 1000;

    private final RouterLoop loop;
    private final @Nullable BackPool[] replicas = new BackPool[MAX_REPLICAS];
    private int count;
    private boolean worthAnotherRound;
    private Failure lastFailure = Failure.NO_READY_REPLICA;

    Tries(RouterLoop loop) {
        this.loop = loop;
    }

    /** Forgets everything: for the next request. */
    void clear() {
        java.util.Arrays.fill(replicas, null);
        count = 0;
        worthAnotherRound = false;
        lastFailure = Failure.NO_READY_REPLICA;
    }

    /** Null when nobody is left; then {@link #lastFailure} says why. */
    @Nullable
    BackPool next(PathRoute target) {
        return next(target, null);
    }

    /** The same; the first try goes to the replica that the client is used to, else to those of one release. */
    @Nullable
    BackPool next(PathRoute target, @Nullable Endpoint accustomed) {
        if (count == 0 && accustomed != null && !loop.isLost(accustomed)) {
            return loop.pool(accustomed);
        }
        PathRoute share = count == 0 ? target.nextShare() : target;
        if (share.endpointCount() == 0 && !share.equals(target)) {
            lastFailure = Failure.NO_SUCH_BACKEND;
            return null;
        }
        BackPool chosen = choose(share);
        if (chosen == null && !share.equals(target)) {
            chosen = choose(target);
        }
        if (chosen == null && worthAnotherRound) {
            worthAnotherRound = false;
            count = 0;
            chosen = choose(target);
        }
        return chosen;
    }

    private @Nullable BackPool choose(PathRoute target) {
        return count == MAX_REPLICAS ? null : Balancer.choose(loop, target, replicas, count);
    }

    /** The replica did not accept a connection, so it has seen nothing of the request. */
    void connectFailed(BackPool replica, Throwable cause) {
        loop.metrics().connectFailures++;
        boolean timedOut = cause instanceof ConnectTimeoutException;
        worthAnotherRound |= timedOut;
        if (cause instanceof SSLException) {
            failed(replica, Failure.BACKEND_TLS);
            return;
        }
        failed(
                replica,
                timedOut
                        ? unreachable()
                        : Failure.NOBODY_LISTENS.with(replica.endpoint().port()));
    }

    void failed(BackPool replica, Failure failure) {
        replicas[count++] = replica;
        lastFailure = failure;
    }

    /** Why {@link #next} found nobody. */
    Failure lastFailure(PathRoute target) {
        if (target.endpointCount() > 0 || lastFailure.equals(Failure.NO_SUCH_BACKEND)) {
            return lastFailure;
        }
        return target.isStopped() ? Failure.STOPPED : Failure.NO_READY_REPLICA;
    }

    /** What a request is told that could not be brought to any replica in the time it has for that: if none failed, it stood in a queue. */
    Failure outOfTime() {
        return lastFailure.equals(Failure.NO_READY_REPLICA) ? Failure.TOO_BUSY : unreachable();
    }

    private Failure unreachable() {
        return Failure.UNREACHABLE.with(loop.limits().reachSeconds() * MILLIS_PER_SECOND);
    }
}
