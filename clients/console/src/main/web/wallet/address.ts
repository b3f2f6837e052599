// SPDX-License-Identifier: Apache-2.0

import { useEffect, useState } from "preact/hooks";
import { useAction, useStore } from "../ui/hooks";
import { chosenWallet, connect } from "./choice";

/** Returns the given address, or else that of the account which is selected in the chosen wallet. */
export function useAddress(given?: string) {
  const [address, setAddress] = useState(given);
  const { problem, run } = useAction();
  useEffect(() => {
    if (!given) void run(async () => setAddress((await connect()).address));
  }, [useStore(chosenWallet)]);
  return { address, problem };
}
