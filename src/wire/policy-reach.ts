// Converts the preview of an escalation policy, for the server and its clients.
import * as api from '../api/holdfast/v1/urgent_pb.js';
import { reachLists, type PolicyReach, type ReachList } from '../model/policy-reach.js';
import { namesOf } from './enum-names.js';

export const hookStates = namesOf(api.StepHookStateSchema);

export function encodePolicyReach(reach: PolicyReach) {
  return { ...reach, mailServer: reach.hasMailServer };
}

export function decodePolicyReach({ steps, mailServer }: api.PolicyReach): PolicyReach {
  return {
    hasMailServer: mailServer,
    steps: steps.map((step) => {
      const { omittedCount, reachesNobody } = step;
      const hook = hookStates.nameOf(step.hook);
      return { ...copied(step), omittedCount, reachesNobody, ...(hook && { hook }) };
    }),
  };
}

function copied(lists: Readonly<Record<ReachList, readonly string[]>>): Record<ReachList, string[]> {
  return Object.fromEntries(reachLists.map((name) => [name, [...lists[name]]])) as Record<
    ReachList,
    string[]
  >;
}
