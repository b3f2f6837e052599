// SPDX-License-Identifier: Apache-2.0
import { change, create, kubePath, remove } from "../../api/kube";
import type { Application, Domain } from "../../api/resources";
import { requireDomain } from "../../core/format";
import type { Scope } from "../../shell/scope";
import { ActionButton, DeleteButton, FormButton } from "../../ui/actions";
import { Empty, Loaded } from "../../ui/feedback";
import { Field, SelectField } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Card, Facts, Page } from "../../ui/layout";
import { Status, Time } from "../../ui/values";
import { isManaged } from "./Applications";

function ApplicationField({ project }: { project: string }) {
  const { data = [] } = useWatch<Application>(kubePath(project, "applications"));
  const names = data.filter((each) => !isManaged(each)).map(({ metadata }) => metadata.name);
  return <SelectField label="Application" name="application" required options={names.map((name) => [name, name])} />;
}

function DomainCard({ scope, domain }: { scope: Scope; domain: Domain }) {
  const { metadata, spec, status } = domain;
  const check = () =>
    change("customdomains", domain, { checkNonce: new Date().toISOString() }).then(() => "The zone checks the DNS records.");
  const actions = (
    <>
      <ActionButton work={check}>Check DNS</ActionButton>
      <DeleteButton kind="domain" name={metadata.name} work={() => remove("customdomains", domain)}>
        <p>The zone stops serving this domain. Remove its DNS records as well.</p>
      </DeleteButton>
    </>
  );
  return (
    <Card title={metadata.name} actions={scope.canEdit && actions}>
      <Facts
        items={[
          ["Status", <Status value={status?.phase} />],
          ["Application", spec.application],
          ["Bucket", spec.bucket],
          ["Details", status?.message],
          ["DNS records to set", Boolean(status?.missing?.length) && <pre>{status?.missing?.join("\n")}</pre>],
          ["Certificate expires", status?.certificateUntil && <Time value={status.certificateUntil} />],
        ]}
      />
    </Card>
  );
}

export function Domains({ scope }: { scope: Scope }) {
  const domains = useWatch<Domain>(kubePath(scope.name, "customdomains"));
  const add = (
    <FormButton
      label="Add domain"
      title="Add a domain"
      tone="primary"
      submit="Add"
      work={({ domain = "", application }) => create(scope.name, "CustomDomain", requireDomain(domain), { application })}
    >
      <Field label="Domain" name="domain" required placeholder="shop.example.com" hint="The next step shows the DNS records to set." />
      <ApplicationField project={scope.name} />
    </FormButton>
  );
  return (
    <Page title="Domains" about="Your own host names, with certificates that renew by themselves." actions={scope.canEdit && add}>
      <Loaded from={domains}>
        {(items) =>
          items.length > 0 ? (
            items.map((domain) => <DomainCard key={domain.metadata.uid} scope={scope} domain={domain} />)
          ) : (
            <Empty icon="domains" title="No domains yet">
              Every application with a port already has an address in this zone. Add a domain to serve it under your own name.
            </Empty>
          )
        }
      </Loaded>
    </Page>
  );
}
