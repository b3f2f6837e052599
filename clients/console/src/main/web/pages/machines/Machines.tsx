// SPDX-License-Identifier: Apache-2.0
import { useRef } from "preact/hooks";
import { kubePath } from "../../api/kube";
import type { VirtualMachine } from "../../api/resources";
import type { Fields } from "../../core/deploy";
import { bytes, quantity } from "../../core/format";
import { parseSshKeys } from "../../core/keys";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { Empty, Loaded } from "../../ui/feedback";
import { Checkbox, Field, NameField, SizeField, TextField } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Page } from "../../ui/layout";
import { OperationButton } from "../../ui/operations";
import { Table } from "../../ui/Table";
import { Phase, Time } from "../../ui/values";

export const sizeOf = ({ spec }: VirtualMachine) => `${spec.cpus ?? 1} vCPU, ${bytes(quantity(spec.memory ?? "1Gi"))}`;

export function Machines({ scope }: { scope: Scope }) {
  const machines = useWatch<VirtualMachine>(kubePath(scope.name, "virtualmachines"));
  const typedName = useRef("");
  function input({ name = "", image, cpus, memory, disk, port, sshKeys = "", uefi }: Fields) {
    typedName.current = name;
    const number = (text?: string) => (text ? Number(text) : undefined);
    return { name, image, cpus: number(cpus), memory, disk, port: number(port), sshKeys: parseSshKeys(sshKeys), uefi: Boolean(uefi) };
  }
  const button = (
    <OperationButton
      project={scope.name}
      operation="create-machine"
      input={input}
      label="New machine"
      title="Create a virtual machine"
      submit="Create machine"
      confirmation="The machine is being created."
      done={() => go(link("projects", scope.name, "vms", typedName.current))}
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
    </OperationButton>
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
