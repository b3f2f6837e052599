// SPDX-License-Identifier: Apache-2.0
import { create, kubePath } from "../../api/kube";
import type { VirtualMachine } from "../../api/resources";
import type { Fields } from "../../core/deploy";
import { bytes, quantity } from "../../core/format";
import { parseSshKeys } from "../../core/keys";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { FormButton } from "../../ui/actions";
import { Empty, Loaded } from "../../ui/feedback";
import { Checkbox, Field, NameField, SizeField, TextField } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Phase, Time } from "../../ui/values";

export const sizeOf = ({ spec }: VirtualMachine) => `${spec.cpus ?? 1} vCPU, ${bytes(quantity(spec.memory ?? "1Gi"))}`;

async function createMachine(project: string, { name = "", image = "", cpus, memory, disk, port, sshKeys = "", uefi }: Fields) {
  const isTiny = image.trim() === "tiny";
  await create(project, "VirtualMachine", name, {
    image: { source: image.trim() },
    cpus: Number(cpus || 1),
    memory: memory || (isTiny ? "256Mi" : "1Gi"),
    disks: [{ name: "root", size: disk || (isTiny ? "256Mi" : "10Gi") }],
    entrypoints: port ? [{ port: Number(port) }] : undefined,
    firmware: uefi ? "UEFI" : "BIOS",
    sshKeys: parseSshKeys(sshKeys),
  });
  go(link("projects", project, "vms", name));
}

export function Machines({ scope }: { scope: Scope }) {
  const machines = useWatch<VirtualMachine>(kubePath(scope.name, "virtualmachines"));
  const button = (
    <FormButton
      label="New machine"
      title="Create a virtual machine"
      tone="primary"
      submit="Create machine"
      work={(form) => createMachine(scope.name, form)}
    >
      <NameField maxLength={36} />
      <Field label="Image" name="image" required hint="The HTTPS URL of a cloud image, a container disk, or the built-in guest tiny." />
      <div class="columns compact">
        <Field label="CPUs" name="cpus" type="number" min={1} max={128} placeholder="1" />
        <SizeField label="Memory" name="memory" placeholder="1Gi" />
        <SizeField label="Disk" name="disk" placeholder="10Gi" />
      </div>
      <Field label="Port" name="port" type="number" min={1} max={65535} hint="Optional. A port of the guest to publish over HTTPS." />
      <TextField label="SSH public keys" name="sshKeys" hint="One on each line." />
      <Checkbox name="uefi" label="Boot with UEFI" />
      <p class="muted">Its CPUs and memory are charged while it runs, and its disk until you delete it.</p>
    </FormButton>
  );
  return (
    <Page title="Virtual machines" about="Guests with their own kernel, on replicated disks." actions={scope.canEdit && button}>
      <Loaded from={machines}>
        {(items) => (
          <Table
            label="virtual machines"
            rows={items}
            id={(row) => row.metadata.uid}
            text={(row) => row.metadata.name}
            columns={[
              { title: "Name", cell: ({ metadata }) => <a href={link("projects", scope.name, "vms", metadata.name)}>{metadata.name}</a> },
              { title: "Status", cell: (row) => <Phase of={row} /> },
              { title: "Size", cell: sizeOf },
              { title: "Node", kind: "wide", cell: (row) => row.status?.node },
              { title: "Created", kind: "wide number", cell: (row) => <Time value={row.metadata.creationTimestamp} /> },
            ]}
            empty={
              <Empty icon="vms" title="No virtual machines yet">
                A virtual machine runs software that needs a whole operating system, and has a serial console in the browser.
              </Empty>
            }
          />
        )}
      </Loaded>
    </Page>
  );
}
