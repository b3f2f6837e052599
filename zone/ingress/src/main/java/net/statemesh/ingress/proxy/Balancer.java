// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import net.statemesh.ingress.route.Balancing;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.PathRoute;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a replica for a request. It excludes replicas that were already tried or are on dead nodes, and avoids those
 * that failed recently.
 */
final class Balancer {
    private Balancer() {}

    /** Returns null if no replica is left. Only the first {@code triedCount} entries of {@code tried} are valid. */
    static @Nullable BackPool choose(RouterLoop loop, PathRoute route, @Nullable BackPool[] tried, int triedCount) {
        if (route.balancing() == Balancing.ROUND_ROBIN) {
            // A skipped replica uses up its turn. Otherwise its successor would get both shares.
            for (int i = 0; i < route.endpointCount(); i++) {
                BackPool pool = candidate(loop, route.endpoint(route.nextTurn()), tried, triedCount);
                if (pool != null && !pool.isDown()) {
                    return pool;
                }
            }
        }
        return best(loop, route, tried, triedCount);
    }

    private static @Nullable BackPool best(
            RouterLoop loop, PathRoute route, @Nullable BackPool[] tried, int triedCount) {
        int count = route.endpointCount();
        int turn = route.nextTurn();
        BackPool best = null;
        for (int i = 0; i < count; i++) {
            Endpoint endpoint = route.endpoint(turn + i < count ? turn + i : turn + i - count);
            BackPool pool = candidate(loop, endpoint, tried, triedCount);
            if (pool != null && (best == null || isBetter(pool, best, route.balancing()))) {
                best = pool;
            }
        }
        return best;
    }

    private static @Nullable BackPool candidate(
            RouterLoop loop, Endpoint endpoint, @Nullable BackPool[] tried, int triedCount) {
        if (loop.isLost(endpoint)) {
            return null;
        }
        BackPool pool = loop.pool(endpoint);
        return isAmong(tried, triedCount, pool) ? null : pool;
    }

    private static boolean isBetter(BackPool pool, BackPool best, Balancing balancing) {
        if (pool.isDown() != best.isDown()) {
            return best.isDown();
        }
        return balancing == Balancing.LEAST_REQUESTS && pool.inFlightEverywhere() < best.inFlightEverywhere();
    }

    private static boolean isAmong(@Nullable BackPool[] tried, int triedCount, BackPool pool) {
        for (int i = 0; i < triedCount; i++) {
            if (tried[i] == pool) {
                return true;
            }
        }
        return false;
    }
}
