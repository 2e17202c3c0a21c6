// Another pager's configuration, in one form for all services. Names and IDs are the source's, and are foreign text.
import type { Time } from '../../../client/types.js';
import type { AlertRules } from '../../../model/content/integrations.js';
import type { WeeklyWindow } from '../../../model/content/on-call.js';
import type { Omissions } from './omissions.js';
import type { SourceApi } from './source-api.js';

export type Named = { readonly id: string; readonly name: string };
export type Period = { readonly start: Time; readonly end: Time };

/** `other`: something that Holdfast can't page or put on call. Its `name` says what it is. */
export type Party = Named & { readonly kind: 'person' | 'team' | 'schedule' | 'other' };

export type SourcePerson = Named & { readonly email: string };
export type SourceTeam = Named & { readonly members: readonly Party[] };

export type SourceRotation = Named & {
  /** Undefined: a turn that nobody takes. */
  readonly turns: readonly (Party | undefined)[];
  /** Turns are counted from here. */
  readonly start: Time;
  /** The rotation applies from here on, which can be before or after `start`. */
  readonly from: Time;
  readonly end: Time | undefined;
  readonly turnSeconds: number;
  readonly windows: readonly WeeklyWindow[];
};

/** `rotationIds`: empty if the override applies to the whole schedule. */
export type SourceOverride = Period & {
  readonly party: Party | undefined;
  readonly rotationIds: readonly string[];
};

/** The shifts that the source has computed for the period from `start` to `end`. */
export type Timeline = Period & { readonly shifts: readonly (Period & { readonly party: Party })[] };

export type SourceSchedule = Named & {
  readonly timeZone: string;
  /** Whether overlapping rotations are all on call. Otherwise, only the last one is. */
  readonly isAdditive: boolean;
  readonly rotations: readonly SourceRotation[];
  readonly overrides: readonly SourceOverride[];
  /** Undefined if it couldn't be read. */
  readonly timeline: Timeline | undefined;
};

/** `isNext`: pages the next person of a schedule. Steps can share a time. */
export type SourceStep = { readonly afterSeconds: number; readonly party: Party; readonly isNext?: boolean };

export type SourcePolicy = Named & {
  readonly steps: readonly SourceStep[];
  readonly repeats: number;
  readonly repeatAfterSeconds: number;
};

export type SourceMonitor = Named & { readonly seconds: number; readonly isPaused: boolean };

/** A service, or a team that receives alerts. `subject`: how notes name it. */
export type SourceChannel = Named & {
  readonly subject: string;
  /** A policy's ID, or the one party that is paged. */
  readonly policy: string | Party | undefined;
  /** 0: never. */
  readonly pageAgainSeconds: number;
  readonly rules: AlertRules;
  readonly integrations: readonly Named[];
  readonly monitors: readonly SourceMonitor[];
};

export type SourceSetup = {
  readonly people: readonly SourcePerson[];
  readonly teams: readonly SourceTeam[];
  readonly schedules: readonly SourceSchedule[];
  /** Schedules that are in use, but couldn't be read. */
  readonly unreadSchedules: readonly Named[];
  readonly policies: readonly SourcePolicy[];
  readonly channels: readonly SourceChannel[];
};

export interface Source {
  readonly title: string;
  readonly url: string;
  readonly euUrl: string;
  /** The environment variable with the API key. */
  readonly keyVariable: string;
  headers(key: string): Readonly<Record<string, string>>;
  /** `period`: for the timelines. Throws CliError. */
  read(api: SourceApi, period: Period, omissions: Omissions): Promise<SourceSetup>;
}
