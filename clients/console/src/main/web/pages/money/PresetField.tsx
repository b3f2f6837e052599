// SPDX-License-Identifier: Apache-2.0

import { useState } from "preact/hooks";
import { plainDollars } from "../../core/money";
import { Field } from "../../ui/fields";

/** An amount that begins with the value which it had when its dialog opened. */
export function PresetField({ micros, ...field }: { label: string; hint: string; required?: boolean; micros: bigint | null }) {
  const [preset] = useState(micros === null ? "" : plainDollars(micros));
  return <Field name="amount" inputMode="decimal" defaultValue={preset} {...field} />;
}
