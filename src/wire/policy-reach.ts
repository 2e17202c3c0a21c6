// Converts the preview of an escalation policy, for the server and its clients.
import type { MessageInitShape } from '@bufbuild/protobuf';
import * as api from '../api/holdfast/v1/urgent_pb.js';
import { reachLists } from '../model/policy-reach.js';
import type { HookState, PolicyReach, ReachList } from '../model/policy-reach.js';
import { Names } from './names.js';

export const hookStates = new Names<HookState, api.StepHookState>({
  working: api.StepHookState.WORKING,
  failing: api.StepHookState.FAILING,
  gone: api.StepHookState.GONE,
});

export function encodePolicyReach({
  steps,
  hasMailServer,
}: PolicyReach): MessageInitShape<typeof api.PolicyReachSchema> {
  return {
    mailServer: hasMailServer,
    steps: steps.map(({ hook, omittedCount, reachesNobody, ...lists }) => ({
      ...copied(lists),
      omittedCount,
      reachesNobody,
      ...(hook && { hook: hookStates.valueOf(hook) }),
    })),
  };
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
