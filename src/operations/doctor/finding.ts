export type Level = 'ok' | 'skipped' | 'warning' | 'error';

export type Finding = {
  readonly level: Level;
  /** Stable, for programs. */
  readonly code: string;
  readonly message: string;
  /** What to do. Every warning and error has it. */
  readonly advice?: string;
  /** The node that it is about. Default: this server, or the whole cluster. */
  readonly nodeId?: string | undefined;
  /** Its name in causes.ts, if that has to be more specific than the code. */
  readonly topic?: string;
  /** It only says that the check has found nothing. */
  readonly isSummary?: boolean;
};

export type CheckedFinding = Finding & {
  readonly check: string;
  /** The code of the finding that probably explains this one. */
  readonly causedBy?: string;
};

export function ok(message: string): Finding {
  return { level: 'ok', code: 'OK', message };
}

export function skipped(what: string, why: string): Finding {
  return { level: 'skipped', code: 'SKIPPED', message: `${what}: ${why}.` };
}

export function warning(code: string, message: string, advice: string): Finding {
  return { level: 'warning', code, message, advice };
}

export function failure(code: string, message: string, advice: string): Finding {
  return { level: 'error', code, message, advice };
}

export function about(nodeId: string | undefined, finding: Finding): Finding {
  return { ...finding, nodeId };
}

export function isProblem({ level }: Finding): boolean {
  return level === 'warning' || level === 'error';
}

/** The findings, or the message if there are none. */
export function orOk(findings: Finding[], message: string): Finding[] {
  return findings.length > 0 ? findings : [{ ...ok(message), isSummary: true }];
}
