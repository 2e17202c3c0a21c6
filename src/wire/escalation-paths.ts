// Converts the response of ListEscalationPaths, for the server and its clients.
import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs, timestampMs } from '@bufbuild/protobuf/wkt';
import * as api from '../api/holdfast/v1/urgent_pb.js';
import type {
  PagingOverview,
  PathSource,
  PathStage,
  SourceProblem,
} from '../model/content/escalation-paths.js';
import type { DeliveryMethod } from '../model/content/urgent-timeline.js';
import { Names } from './names.js';
import { hookStates } from './policy-reach.js';
import { methodNames } from './urgent-timeline.js';

const sourceKinds = new Names<PathSource['kind'], api.PathSourceKind>({
  integration: api.PathSourceKind.INTEGRATION,
  webhook: api.PathSourceKind.WEBHOOK,
  heartbeat: api.PathSourceKind.HEARTBEAT,
  system: api.PathSourceKind.SYSTEM,
});

const problems = new Names<SourceProblem, api.PathSourceProblem>({
  disabled: api.PathSourceProblem.DISABLED,
  paused: api.PathSourceProblem.PAUSED,
  postsOnly: api.PathSourceProblem.POSTS_ONLY,
  notUrgent: api.PathSourceProblem.NOT_URGENT,
  rulesNeverPage: api.PathSourceProblem.RULES_NEVER_PAGE,
  refused: api.PathSourceProblem.REFUSED,
  unconfirmed: api.PathSourceProblem.UNCONFIRMED,
  maintenance: api.PathSourceProblem.MAINTENANCE,
  rulesWait: api.PathSourceProblem.RULES_WAIT,
});

const stageNames = new Names<PathStage['stage'], api.AttemptStage>({
  send: api.AttemptStage.SEND,
  step: api.AttemptStage.STEP,
  owners: api.AttemptStage.OWNERS,
});

const reaches = new Names<PathStage['reach'], api.PathReach>({
  nobody: api.PathReach.NOBODY,
  notification: api.PathReach.NOTIFICATION,
  phone: api.PathReach.PHONE,
  withheld: api.PathReach.WITHHELD,
});

export function encodePagingOverview(
  overview: PagingOverview,
): MessageInitShape<typeof api.ListEscalationPathsResponseSchema> {
  const { paths, unusedSchedules, hasProvider, failingProviders, unusableAddress } = overview;
  return {
    paths: paths.map(({ sources, stages, ...channel }) => ({
      ...channel,
      sources: sources.map(({ kind, problem, until, ...names }) => ({
        ...names,
        kind: sourceKinds.valueOf(kind),
        ...(problem && { problem: problems.valueOf(problem) }),
        ...(until !== undefined && { until: timestampFromMs(until) }),
      })),
      stages: stages.map(encodeStage),
    })),
    unusedSchedules: [...unusedSchedules],
    hasProvider,
    failingProviders: encodeMethods(failingProviders),
    ...(unusableAddress !== undefined && { unusableAddress }),
  };
}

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

function encodeStage({
  stage,
  teams,
  people,
  hook,
  reach,
  ...numbers
}: PathStage): MessageInitShape<typeof api.PathStageSchema> {
  return {
    ...numbers,
    stage: stageNames.valueOf(stage),
    teams: [...teams],
    people: people.map((one) => ({
      ...one,
      methods: encodeMethods(one.methods),
      failingMethods: encodeMethods(one.failingMethods),
    })),
    ...(hook && { hook: hookStates.valueOf(hook) }),
    reach: reaches.valueOf(reach),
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

function encodeMethods(methods: readonly DeliveryMethod[]): api.DeliveryMethod[] {
  return methods.map((one) => methodNames.valueOf(one));
}

function decodeMethods(methods: readonly api.DeliveryMethod[]): readonly DeliveryMethod[] {
  return methods.flatMap((one) => methodNames.nameOf(one) ?? []);
}
