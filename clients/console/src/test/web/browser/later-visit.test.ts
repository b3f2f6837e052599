// SPDX-License-Identifier: Apache-2.0
import { scenario, Visitor } from "./Visitor";

const { SIGN_IN_LINK = "", PROJECT } = process.env;

scenario("the owner of the first visit comes back", async (step) => {
  const owner = await Visitor.withLink(SIGN_IN_LINK);

  await step("the application has its replica and its settings", async () => {
    await owner.go(`/projects/${PROJECT}/apps/shop`);
    await owner.figure("Ready replicas").getByText("1 of 1").waitFor();
    await owner.figure("Variables").getByText("MODE=browser").waitFor();
  });
});
