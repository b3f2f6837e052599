// SPDX-License-Identifier: Apache-2.0
import { Problem } from "../core/problem";
import { kubePath, list, patch, remove } from "./kube";
import type { Application, Claim, Pod, VirtualMachine, Volume } from "./resources";

/** Claims that several nodes may mount are file systems. */
export const isVolume = ({ spec }: Claim) => !spec.accessModes?.some((mode) => mode.endsWith("Many"));

const claimOf = (machine: VirtualMachine, disk: VirtualMachine["spec"]["disks"][number]) =>
  disk.volume ?? `${machine.metadata.name}-${disk.name}`;

/** The machine that has a claim as one of its disks. */
export const machineOf = (claim: Claim, machines: VirtualMachine[]) =>
  machines.find((machine) => machine.spec.disks.some((disk) => claimOf(machine, disk) === claim.metadata.name));

/** Deletes a volume so that it can be restored. A stopped application counts as a user, because it would start again without its data. */
export async function deleteUnused(claim: Claim, volume?: Volume) {
  const { namespace, name } = claim.metadata;
  const user =
    (await list<Application>(namespace, "applications")).find(({ metadata, spec }) =>
      spec.volumes?.some((each) => name === (each.size ? `${metadata.name}-${each.name}` : each.name)),
    ) ??
    machineOf(claim, await list<VirtualMachine>(namespace, "virtualmachines")) ??
    (await list<Pod>(namespace, "pods")).find(({ spec }) => spec.volumes?.some((each) => each.persistentVolumeClaim?.claimName === name));
  if (user) {
    throw new Problem(`Nothing was deleted, because ${user.metadata.name} uses this volume.`, { next: ["delete that workload first"] });
  }
  // With the label, the next application of the same name would get the volume back.
  const released = { metadata: { labels: { "statemesh.net/application": null } }, spec: { purge: false } };
  if (volume) await patch(kubePath(namespace, "volumes", volume.metadata.name), released);
  await remove("persistentvolumeclaims", claim);
}
