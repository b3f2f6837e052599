// SPDX-License-Identifier: Apache-2.0
import { SelectField } from "../../ui/fields";
import { useStore } from "../../ui/hooks";
import { chosenWallet, currentWallet } from "../../wallet/choice";
import { wallets } from "../../wallet/provider";

/** Lets the user choose if the browser has several wallets. */
export function WalletChoice() {
  const found = useStore(wallets);
  useStore(chosenWallet);
  if (found.length < 2) return null;
  return (
    <SelectField
      label="Wallet"
      options={found.map(({ info }) => [info.rdns, info.name])}
      value={currentWallet()?.info.rdns}
      onChange={(event) => chosenWallet.set(event.currentTarget.value)}
    />
  );
}
