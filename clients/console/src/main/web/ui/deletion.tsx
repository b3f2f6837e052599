// SPDX-License-Identifier: Apache-2.0
import type { Fields } from "../core/deploy";
import { Checkbox } from "./fields";
import { OperationButton } from "./operations";

interface DeletionProps {
  project: string;
  /** Such as "file system". The server's operation is then `delete-file-system`. */
  kind: string;
  name: string;
  /** The label of each checkbox, by the name of its input. */
  options?: Record<string, string>;
  done?: () => void;
}

/** Shows the server's plan for a deletion, and runs it after the user has typed the name. */
export function DeletionButton({ project, kind, name, options = {}, done }: DeletionProps) {
  const input = (fields: Fields) => ({ name, ...Object.fromEntries(Object.keys(options).map((key) => [key, Boolean(fields[key])])) });
  return (
    <OperationButton
      {...{ project, input, done }}
      operation={`delete-${kind.replace(" ", "-")}`}
      label="Delete"
      title={`Delete the ${kind} ${name}?`}
      submit={`Delete ${kind}`}
      tone="danger"
      typed={name}
      confirmation={`The ${kind} ${name} is being deleted.`}
    >
      {Object.entries(options).map(([key, label]) => (
        <Checkbox key={key} name={key} label={label} />
      ))}
    </OperationButton>
  );
}
