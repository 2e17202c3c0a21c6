import { useEffect, useSyncExternalStore } from 'react';
import { AdminClient, type ServiceStanding } from '../../../src/client/rpc/admin-client.js';
import { ClientError } from '../../../src/client/client-error.js';
import { Observable } from '../../../src/client/async/observable.js';
import { isRetried } from '../../../src/client/state/live-list.js';
import type { ServiceRole } from '../../../src/client/types.js';
import type { OpenSession } from './app.js';
import { useSession } from './session-context.js';

/** `isAssumed`: no server could be asked, so the user is treated as a member for now. */
type KnownStanding = ServiceStanding & { readonly isAssumed?: boolean };

const all = new WeakMap<OpenSession, Standing>();

/**
 * The user's role in the service. Servers send no events about changes, so it is requested again when the
 * user opens the account menu, returns to the page or is refused, and regularly for administrators.
 */
export class Standing {
  private known: KnownStanding | undefined;
  private asked = 0;
  private readonly view = new Observable(() => this.known);
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;

  private constructor(private readonly open: OpenSession) {}

  static of(open: OpenSession): Standing {
    const known = all.get(open) ?? new Standing(open);
    all.set(open, known);
    return known;
  }

  readonly refresh = async (): Promise<void> => {
    this.asked += 1;
    const turn = this.asked;
    try {
      const found = await AdminClient.of(this.open.session.client).standing();
      // A later request has the newer answer.
      if (turn === this.asked) this.set(found);
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      if (!this.known) this.set({ role: 'member', openReports: 0, isAssumed: isRetried(error) });
    }
  };

  private set(next: KnownStanding): void {
    const { role, openReports, isAssumed } = this.known ?? {};
    if (role === next.role && openReports === next.openReports && isAssumed === next.isAssumed) return;
    this.known = next;
    this.view.changed();
  }
}

/** Undefined until it is known. */
export function useStanding(): KnownStanding | undefined {
  const standing = Standing.of(useSession());
  const known = useSyncExternalStore(standing.subscribe, standing.getSnapshot);
  useEffect(() => void standing.refresh(), [standing]);
  return known;
}

/** Undefined until it is known. */
export function useServiceRole(): ServiceRole | undefined {
  return useStanding()?.role;
}

export function runsService(role: ServiceRole | undefined): boolean {
  return role === 'owner' || role === 'administrator';
}
