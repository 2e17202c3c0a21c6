// Heartbeat monitors and maintenance windows, as the server and its clients share them. Times are milliseconds since 1970.

const day = 86_400;

export const heartbeatLimits = {
  perChannel: 100,
  perWorkspace: 1_000,
  /** Of both the period and the grace time. */
  minSeconds: 10,
  maxPeriodSeconds: 366 * day,
  maxGraceSeconds: 7 * day,
  defaultGraceSeconds: 300,
  /** Deadlines in a row that Holdfast's own downtime can excuse. */
  maxExcuses: 2,
  maxCronLength: 200,
  /** Of a call's body, and the time in which it must arrive. */
  maxBodyBytes: 100 * 1_024 * 1_024,
  maxBodySeconds: 20,
  /** Of the end of a failure's log that its alert shows. */
  maxLogLines: 20,
  maxLogLength: 2_000,
};

export const windowLimits = {
  perChannel: 50,
  maxSeconds: 7 * day,
  maxLeadSeconds: 90 * day,
  maxReason: 200,
};

/** It has no `@`, because a mention would take the page away from the people on call. */
export const heartbeatNamePattern = /^[\p{L}\p{N}](?:[\p{L}\p{M}\p{N} ._-]{0,58}[\p{L}\p{M}\p{N}._-])?$/u;
export const windowIdPattern = /^[\w-]{1,32}$/;

/** Followed by a monitor's token, and optionally by a suffix such as `/fail`. */
export const heartbeatPath = '/hooks/heartbeat/';

export type HeartbeatState = 'waiting' | 'up' | 'late' | 'down' | 'paused';
export type HeartbeatProblem = 'archived' | 'urgentOff' | 'senderRemoved';

export type HeartbeatSettings = {
  readonly name: string;
  readonly periodSeconds: number;
  readonly graceSeconds: number;
  /** A crontab's line, in place of the period. */
  readonly cron?: string | undefined;
  readonly timeZone?: string | undefined;
};

/** What is left out stays as it is. */
export type HeartbeatChange = {
  readonly name?: string | undefined;
  readonly periodSeconds?: number | undefined;
  readonly graceSeconds?: number | undefined;
  readonly cron?: string | undefined;
  readonly timeZone?: string | undefined;
  readonly paused?: boolean | undefined;
};

/** A monitor or a window. */
export type MonitorTarget = { readonly conversationId: string; readonly id: string };

/** The fields are explained in proto/holdfast/v1/monitor.proto. */
export type HeartbeatMonitor = MonitorTarget &
  HeartbeatSettings & {
    readonly channelTitle: string;
    readonly state: HeartbeatState;
    readonly lastCallTime?: number;
    readonly deadline?: number;
    readonly downTime?: number;
    readonly startTime?: number;
    readonly failed: boolean;
    readonly excusedCount: number;
    readonly problem?: HeartbeatProblem;
    readonly maintenanceEndTime?: number;
    readonly canManage: boolean;
    readonly canStartMaintenance: boolean;
  };

export const alertSourceKinds = ['channel', 'bot', 'heartbeat'] as const;
export type AlertSourceKind = (typeof alertSourceKinds)[number];

/** `id`: of the bot's account or the monitor. It and `name` are empty for the whole channel. */
export type AlertSource = { readonly kind: AlertSourceKind; readonly id: string; readonly name: string };

export type AlertSources = {
  readonly sources: readonly AlertSource[];
  readonly canStartMaintenance: boolean;
  readonly canCreateHeartbeat: boolean;
};

/** It needs either `endTime` or `durationSeconds`. */
export type NewMaintenanceWindow = {
  readonly conversationId: string;
  readonly source: Pick<AlertSource, 'kind' | 'id'>;
  /** Default: now. */
  readonly startTime?: number | undefined;
  readonly endTime?: number | undefined;
  readonly durationSeconds?: number | undefined;
  readonly reason?: string | undefined;
};

export type MaintenanceWindow = MonitorTarget & {
  readonly channelTitle: string;
  readonly source: AlertSource;
  readonly startTime: number;
  readonly endTime: number;
  readonly reason: string;
  /** A username; '': the account was deleted. */
  readonly creator: string;
  readonly active: boolean;
  readonly canEnd: boolean;
};
