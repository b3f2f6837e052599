// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

/** The tokens taken from one bucket, expressed as the time that it needs to regain them. */
record BucketUsage(long key, long nanos) {}
