// SPDX-License-Identifier: Apache-2.0

import { DialogButton } from "../../ui/actions";
import { ProblemView } from "../../ui/feedback";
import { OperationButton, OperationForm } from "../../ui/operations";
import { useAddress } from "../../wallet/address";
import { connect } from "../../wallet/choice";
import { consent } from "../../wallet/payments";
import { WalletChoice } from "./WalletChoice";

export const LinkForm = ({ project, wallet, close }: { project: string; wallet: string; close: () => void }) => (
  <OperationForm
    key={wallet}
    project={project}
    operation="link-wallet"
    input={() => ({ wallet })}
    authorize={async () => consent(await connect(wallet), project)}
    submit="Sign and link"
    confirmation="The wallet was linked."
    close={close}
  />
);

function Link({ project, close }: { project: string; close: () => void }) {
  const { address, problem } = useAddress();
  return (
    <div class="stack">
      <p>The account that is selected in your wallet signs a consent. Its billing balance then pays for this project.</p>
      <WalletChoice />
      <ProblemView problem={problem} />
      {address && <LinkForm project={project} wallet={address} close={close} />}
    </div>
  );
}

export const LinkButton = ({ project }: { project: string }) => (
  <DialogButton label="Link wallet" title="Pay from your wallet">
    {(close) => <Link project={project} close={close} />}
  </DialogButton>
);

export const UnlinkButton = ({ project }: { project: string }) => (
  <OperationButton
    label="Unlink"
    title="Unlink the wallet?"
    project={project}
    operation="unlink-wallet"
    input={() => ({})}
    submit="Unlink wallet"
    tone="danger"
    confirmation="The wallet was unlinked."
  />
);
