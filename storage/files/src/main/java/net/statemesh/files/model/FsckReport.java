// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import java.util.List;

/**
 * The result of a check.
 *
 * @param problems the first {@value #MAX_LISTED} of {@code problemCount} problems
 * @param repaired whether the usage counters were corrected
 */
public record FsckReport(
        long files, long directories, long bytes, long problemCount, List<Problem> problems, boolean repaired) {
    public static final int MAX_LISTED = 1000;

    public record Problem(String path, String description) {}
}
