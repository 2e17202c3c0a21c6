import type { Condition } from '../../node/conditions/conditions.js';
import type { RestoreGate } from './restore-gate.js';

/** A server whose volume is missing looks like a new one, until a request arrives with a token from the real workspace. */
export class EmptyWorkspace {
  private hasSeenToken = false;

  constructor(private readonly gate: () => Pick<RestoreGate, 'state' | 'mayLackData'> | undefined) {}

  get conditions(): Condition[] {
    const gate = this.gate();
    if (!this.hasSeenToken || gate?.state !== 'empty' || !gate.mayLackData) return [];
    return [
      {
        id: 'WORKSPACE_EMPTY',
        severity: 'critical',
        nodeId: '',
        message:
          'The workspace has no accounts, but requests arrive with tokens. They are rejected, and alerts page no one.',
        remedy:
          'Check that the volume for "server_data" is mounted and restart, or restore a backup. If the workspace is new, create its first account.',
      },
    ];
  }

  /** Call this for a token that the store does not know. Returns whether missing data may explain that. */
  noteUnknownToken(): boolean {
    this.hasSeenToken = true;
    return this.gate()?.mayLackData === true;
  }
}
