// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The API server's count of write requests, without the renewals of Leases and without reviews, and of those among them that had a conflict. */
record ApiRequests(double writes, double conflicts) {
    private static final Pattern WRITE = Pattern.compile("verb=\"(POST|PUT|PATCH|APPLY|DELETE)\"");
    private static final Pattern IGNORED = Pattern.compile("resource=\"(leases|\\w*reviews)\"");

    static ApiRequests read(KubernetesClient client) {
        List<String> series = client.raw("/metrics")
                .lines()
                .filter(line -> line.startsWith("apiserver_request_total{"))
                .filter(line ->
                        WRITE.matcher(line).find() && !IGNORED.matcher(line).find())
                .toList();
        return new ApiRequests(
                sum(series.stream()), sum(series.stream().filter(line -> line.contains("code=\"409\""))));
    }

    ApiRequests since(ApiRequests earlier) {
        return new ApiRequests(writes - earlier.writes, conflicts - earlier.conflicts);
    }

    private static double sum(Stream<String> series) {
        return series.mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
