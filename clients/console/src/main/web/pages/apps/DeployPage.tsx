// SPDX-License-Identifier: Apache-2.0
import { link } from "../../core/route";
import type { Scope } from "../../shell/scope";
import { Notice } from "../../ui/feedback";
import { Page } from "../../ui/layout";
import { FundsNotice } from "../money/FundsNotice";
import { DeployForm } from "./DeployForm";

export const DeployPage = ({ scope }: { scope: Scope }) => (
  <Page title="Deploy" parent={["Applications", link("projects", scope.name, "apps")]}>
    <FundsNotice scope={scope} />
    {scope.canEdit ? (
      <DeployForm scope={scope} />
    ) : (
      <Notice>A viewer cannot deploy. Ask an owner of the project for the role developer.</Notice>
    )}
  </Page>
);
