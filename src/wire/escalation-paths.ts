// Converts the response of ListEscalationPaths, for clients.
import { timestampMs } from '@bufbuild/protobuf/wkt';
import * as api from '../api/holdfast/v1/urgent_pb.js';
import type { PagingOverview, PathStage } from '../model/content/escalation-paths.js';
import type { DeliveryMethod } from '../model/content/urgent-timeline.js';
import { Names, namesOf } from './enum-names.js';
import { hookStates } from './policy-reach.js';
import { methodNames } from './urgent-timeline.js';

const sourceKinds = namesOf(api.PathSourceKindSchema);

const problems = namesOf(api.PathSourceProblemSchema);

const stageNames = new Names<PathStage['stage'], api.AttemptStage>({
  send: api.AttemptStage.SEND,
  step: api.AttemptStage.STEP,
  owners: api.AttemptStage.OWNERS,
});

const reaches = namesOf(api.PathReachSchema);

export function decodePagingOverview(response: api.ListEscalationPathsResponse): PagingOverview {
  const { paths, unusedSchedules, hasProvider, failingProviders, unusableAddress } = response;
  return {
    paths: paths.map(
      ({
        conversationId,
        channelTitle,
        owner,
        archived,
        urgentOff,
        sources,
        stages,
        repeats,
        repeatAfterSeconds,
        shared,
      }) => ({
        conversationId,
        channelTitle,
        owner,
        archived,
        urgentOff,
        repeats,
        repeatAfterSeconds,
        shared,
        sources: sources.map(({ kind, name, integrationId, problem, until }) => ({
          kind: sourceKinds.nameOf(kind) ?? 'webhook',
          name,
          integrationId,
          problem: problems.nameOf(problem),
          until: until && timestampMs(until),
        })),
        stages: stages.map(decodeStage),
      }),
    ),
    unusedSchedules,
    hasProvider,
    failingProviders: decodeMethods(failingProviders),
    unusableAddress,
  };
}

function decodeStage(given: api.PathStage): PathStage {
  const { stage, step, afterSeconds, teams, people, omittedCount, hook, reach } = given;
  return {
    stage: stageNames.nameOf(stage) ?? 'step',
    step,
    afterSeconds,
    teams: teams.map(({ name, schedule, empty, next }) => ({ name, schedule, empty, ...(next && { next }) })),
    people: people.map(({ username, outside, withheld, methods, failingMethods, quiet }) => ({
      username,
      outside,
      withheld,
      methods: decodeMethods(methods),
      failingMethods: decodeMethods(failingMethods),
      quiet,
    })),
    omittedCount,
    hook: hookStates.nameOf(hook),
    reach: reaches.nameOf(reach) ?? 'withheld',
  };
}

function decodeMethods(methods: readonly api.DeliveryMethod[]): readonly DeliveryMethod[] {
  return methods.flatMap((one) => methodNames.nameOf(one) ?? []);
}
