// SPDX-License-Identifier: Apache-2.0
/**
 * Creates and operates the control machines of a zone on upstream Kubernetes. Start with
 * {@link net.statemesh.launcher.control.ControlMachine} and {@link net.statemesh.launcher.control.ControlComponent}.
 *
 * <p>A restore raises etcd's revision with the backup's age, because kubelets and mesh members ignore revisions below
 * those that they have seen. Machines defragment etcd in turns by the clock, because a full etcd cannot store a lock.
 *
 * <p>Only one machine validates the zone's own chain, and no other takes over automatically. It could not tell a dead
 * validator from one that is cut off, and a key that signs twice is slashed.
 */
@NullMarked
package net.statemesh.launcher.control;

import org.jspecify.annotations.NullMarked;
