// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

/** What a bucket's folder holds. */
public enum BucketContent {
    EMPTY,
    FILE_SYSTEM,
    OTHER_OBJECTS
}
