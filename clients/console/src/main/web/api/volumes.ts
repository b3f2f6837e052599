// SPDX-License-Identifier: Apache-2.0
import type { Claim, VirtualMachine } from "./resources";

/** Claims that several nodes may mount are file systems. */
export const isVolume = ({ spec }: Claim) => !spec.accessModes?.some((mode) => mode.endsWith("Many"));

const claimOf = (machine: VirtualMachine, disk: VirtualMachine["spec"]["disks"][number]) =>
  disk.volume ?? `${machine.metadata.name}-${disk.name}`;

/** The machine that has a claim as one of its disks. */
export const machineOf = (claim: Claim, machines: VirtualMachine[]) =>
  machines.find((machine) => machine.spec.disks.some((disk) => claimOf(machine, disk) === claim.metadata.name));
