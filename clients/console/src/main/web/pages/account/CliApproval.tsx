// SPDX-License-Identifier: Apache-2.0
import { useState } from "preact/hooks";
import { request } from "../../api/http";
import type { Session } from "../../api/types";
import { short } from "../../core/format";
import { Form } from "../../ui/actions";
import { Notice } from "../../ui/feedback";
import { Field } from "../../ui/fields";
import { Page } from "../../ui/layout";

export function CliApproval({ session, requestId }: { session: Session; requestId: string }) {
  const [approved, setApproved] = useState("");
  const approve = (code = "") =>
    request("POST", "/cli/approve", { request: requestId, code: code.trim() }).then(() => setApproved(requestId));
  return (
    <div class="narrow">
      <Page title="Approve a CLI login" about={`statemesh login asks for access as ${short(session.displayName || session.user)}.`}>
        {approved && approved === requestId ? (
          <Notice tone="good">The CLI is now logged in. You can close this tab and return to your terminal.</Notice>
        ) : (
          <Form submit="Approve" work={({ code }) => approve(code)}>
            <Notice tone="warn">Continue only if you started this login yourself. It gets all of your permissions.</Notice>
            <Field label="Code" name="code" required placeholder="XXXX-XXXX" hint="Type the code that your terminal shows." />
          </Form>
        )}
      </Page>
    </div>
  );
}
