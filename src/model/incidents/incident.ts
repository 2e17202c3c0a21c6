// Incidents (docs/user/incidents.md). An incident's ID is that of its channel.
import type { Message, Time } from '../types.js';

export const incidentSeverities = ['critical', 'major', 'minor'] as const;
export type IncidentSeverity = (typeof incidentSeverities)[number];

export const incidentStatuses = ['investigating', 'identified', 'monitoring', 'resolved'] as const;
export type IncidentStatus = (typeof incidentStatuses)[number];

export const incidentVisibilities = ['public', 'private', 'encrypted'] as const;
export type IncidentVisibility = (typeof incidentVisibilities)[number];

export type IncidentMark = 'timeline' | 'followUp';

/** In seconds. 0 turns the lead's reminders off. */
export const updateIntervals = { initial: 1_800, min: 300, max: 86_400 } as const;

/** Of one incident. `entries` counts its changes, updates and marked messages. Resolving works beyond the limit. */
export const incidentLimits = { entries: 1_000, alerts: 100 } as const;

export type AlertReference = { readonly conversationId: string; readonly seq: number };

export type Incident = {
  readonly conversationId: string;
  readonly title: string;
  /** Empty unless the incident is public. */
  readonly handle: string;
  readonly visibility: IncidentVisibility;
  readonly severity: IncidentSeverity;
  readonly status: IncidentStatus;
  /** A username. Empty if the lead is no longer an active member. */
  readonly lead: string;
  readonly declareTime: Time;
  readonly resolveTime?: Time;
  /** When the first page was sent, and a page was first acknowledged, even if it has been deleted since. */
  readonly firstPageTime?: Time;
  readonly firstAnswerTime?: Time;
  readonly latestUpdate?: Message;
  readonly updateIntervalSeconds: number;
  readonly updateDueTime?: Time;
  /** Empty if there is none, or the reader isn't in it. */
  readonly announcementConversationId: string;
  readonly joined: boolean;
  /** An admin has archived its channel, so its status can't change. */
  readonly archived: boolean;
};

export type Declaration = {
  readonly title: string;
  readonly severity?: IncidentSeverity;
  readonly visibility?: IncidentVisibility;
  readonly alert?: AlertReference;
  readonly usernames?: readonly string[];
  readonly clientRequestId: string;
};

/** `existing`: another request has declared the incident from the same alert. */
export type Declared = { readonly incident: Incident; readonly existing: boolean };

/** A missing field stays as it is. */
export type IncidentChange = {
  readonly conversationId: string;
  readonly clientRequestId: string;
  readonly severity?: IncidentSeverity;
  readonly status?: IncidentStatus;
  readonly lead?: string;
  readonly updateIntervalSeconds?: number;
  readonly announcementConversationId?: string;
};

export type Responder = { readonly username: string; readonly acknowledgeTime?: Time };

/** `by`: a username, or empty for a deleted account. */
export type IncidentEntry = { readonly time: Time; readonly by: string } & (
  | {
      readonly type: 'change';
      readonly declared: boolean;
      readonly severity?: IncidentSeverity;
      readonly status?: IncidentStatus;
      readonly lead?: string;
    }
  | {
      readonly type: 'alert';
      /** Missing if the reader isn't allowed to see it. */
      readonly message?: Message;
      readonly acknowledgeTime?: Time;
      readonly acknowledgedBy: string;
      readonly resolveTime?: Time;
      /** It was deleted or has expired, so only its `time` is known. */
      readonly deleted?: true;
    }
  | { readonly type: 'page'; readonly message: Message; readonly responders: readonly Responder[] }
  | {
      readonly type: 'message';
      readonly message: Message;
      readonly update: boolean;
      readonly inTimeline: boolean;
      readonly followUp: boolean;
    }
);
