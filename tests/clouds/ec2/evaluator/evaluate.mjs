// Reads a JSON list of {policies, access, account}, and prints the evaluator's decision for each.
import { readFileSync } from "node:fs";
import { runSimulation } from "@cloud-copilot/iam-simulate";

const decisions = [];
for (const { policies, access, account } of JSON.parse(readFileSync(0, "utf8"))) {
  const simulation = {
    identityPolicies: policies.map((policy, index) => ({ name: `policy${index}`, policy })),
    serviceControlPolicies: [],
    resourceControlPolicies: [],
    request: {
      principal: `arn:aws:iam::${account}:user/tester`,
      action: access.action,
      resource: { accountId: account, resource: access.resource },
      contextVariables: access.context,
    },
  };
  if (access.action.startsWith("kms:")) {
    // A key's default policy leaves the decision to IAM. Without one, nobody can use the key.
    const Principal = { AWS: `arn:aws:iam::${account}:root` };
    const Statement = [{ Effect: "Allow", Principal, Action: "kms:*", Resource: "*" }];
    simulation.resourcePolicy = { Version: "2012-10-17", Statement };
  }
  const response = await runSimulation(simulation, {});
  decisions.push(response.overallResult ?? JSON.stringify(response.errors));
}
console.log(JSON.stringify(decisions));
