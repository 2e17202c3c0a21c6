// Who an alert would page now. The fields are explained under ListEscalationPaths in proto/holdfast/v1/urgent.proto.
import type { DeliveryMethod } from './urgent-timeline.js';

/** People that one stage lists. */
export const maxListed = 50;

export type SourceProblem =
  | 'disabled'
  | 'paused'
  | 'postsOnly'
  | 'notUrgent'
  | 'rulesNeverPage'
  | 'refused'
  | 'unconfirmed'
  | 'maintenance'
  | 'rulesWait';

export type PathSource = {
  readonly kind: 'integration' | 'webhook' | 'heartbeat' | 'system';
  readonly name: string;
  readonly integrationId: string;
  readonly problem?: SourceProblem | undefined;
  readonly until?: number | undefined;
};

export type PathPerson = {
  readonly username: string;
  readonly outside: boolean;
  readonly withheld: boolean;
  readonly methods: readonly DeliveryMethod[];
  readonly failingMethods: readonly DeliveryMethod[];
  readonly quiet: boolean;
};

export type PathTeam = {
  readonly name: string;
  readonly schedule: boolean;
  readonly empty: boolean;
  readonly next?: true;
};

export type PathStage = {
  readonly stage: 'send' | 'step' | 'owners';
  readonly step: number;
  readonly afterSeconds: number;
  readonly teams: readonly PathTeam[];
  readonly people: readonly PathPerson[];
  readonly omittedCount: number;
  readonly hook?: 'working' | 'failing' | 'gone' | undefined;
  readonly reach: 'nobody' | 'notification' | 'phone' | 'withheld';
};

export type EscalationPath = {
  readonly conversationId: string;
  readonly channelTitle: string;
  readonly owner: boolean;
  readonly archived: boolean;
  readonly urgentOff: boolean;
  readonly sources: readonly PathSource[];
  readonly stages: readonly PathStage[];
  readonly repeats?: number | undefined;
  readonly repeatAfterSeconds?: number | undefined;
  readonly shared?: string | undefined;
};

export type PagingOverview = {
  readonly paths: readonly EscalationPath[];
  readonly unusedSchedules: readonly string[];
  readonly hasProvider: boolean;
  readonly failingProviders: readonly DeliveryMethod[];
  readonly unusableAddress?: string | undefined;
};
