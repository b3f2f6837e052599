// SPDX-License-Identifier: Apache-2.0

import { link } from "../../core/route";
import { route } from "../../shell/location";
import { Tabs } from "../../ui/layout";

const PAGES = { health: "Zone health", users: "Users", quotas: "Quotas", deleted: "Deleted stores", "sign-in": "Sign-in" };

export const AdminTabs = () => (
  <Tabs
    label="Administration"
    items={Object.entries(PAGES).map(([name, label]) => ({
      label,
      href: link("admin", name),
      current: name === (route.value.path[1] ?? "health"),
    }))}
  />
);
