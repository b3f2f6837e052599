// SPDX-License-Identifier: Apache-2.0
import type { Application } from "../../api/resources";
import type { Scope } from "../../shell/scope";

export interface TabProps {
  scope: Scope;
  application: Application;
}
