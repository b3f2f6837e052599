// SPDX-License-Identifier: Apache-2.0
import { link } from "../core/route";
import { Empty } from "./feedback";
import { Page } from "./layout";

export const NotFound = ({ what, back = ["Projects", link()] }: { what: string; back?: [label: string, href: string] }) => (
  <Page title="Not found" parent={back}>
    <Empty icon="zones" title={`There is no such ${what}`}>
      It may have been deleted, the link may be mistyped, or you may not have access to it.
    </Empty>
  </Page>
);
