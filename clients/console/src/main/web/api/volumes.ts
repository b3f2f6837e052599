// SPDX-License-Identifier: Apache-2.0
import { bytes, quantity } from "../core/format";
import { Problem } from "../core/problem";
import { change, kubePath, list, patch, remove } from "./kube";
import type { Application, Claim, Pod, VirtualMachine, Volume } from "./resources";

/** Claims that several nodes may mount are file systems. */
export const isVolume = ({ spec }: Claim) => !spec.accessModes?.some((mode) => mode.endsWith("Many"));

const claimOf = (machine: VirtualMachine, disk: VirtualMachine["spec"]["disks"][number]) =>
  disk.volume ?? `${machine.metadata.name}-${disk.name}`;

/** The machine that has a claim as one of its disks. */
export const machineOf = (claim: Claim, machines: VirtualMachine[]) =>
  machines.find((machine) => machine.spec.disks.some((disk) => claimOf(machine, disk) === claim.metadata.name));

/** A guest sees more space only if its machine's disk grows. The zone then grows the volume. */
export function growDisk(machine: VirtualMachine, claim: Claim, size: string) {
  const disks = machine.spec.disks.map((disk) => (claimOf(machine, disk) === claim.metadata.name ? { ...disk, size } : disk));
  return change("virtualmachines", machine, { disks });
}

/** Kubernetes never lowers a request, so an annotation corrects one that was too large to be met. */
export async function growVolume(claim: Claim, currentBytes: number, size: string) {
  if (quantity(size) < currentBytes) throw new Problem(`The size is ${size}, but must be ${bytes(currentBytes)} or more.`);
  const { storage } = claim.spec.resources.requests;
  const lowers = quantity(size) < quantity(storage);
  await patch(kubePath(claim.metadata.namespace, "persistentvolumeclaims", claim.metadata.name), {
    metadata: { annotations: { "statemesh.net/size-instead": lowers ? `${storage}=${size}` : null } },
    spec: lowers ? undefined : { resources: { requests: { storage: size } } },
  });
}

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
