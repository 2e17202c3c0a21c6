import { useEffect, useState } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { UrgentClient, defaultPolicy, type StepReach } from '../../../../src/client/rpc/urgent-client.js';
import { useSession } from '../../session/session-context.js';
import { readingProblem } from '../../ui/feedback/error-text.js';
import { stepOf, type StepDraft } from './step-draft.js';

/** Milliseconds without typing before the preview is updated. */
const pause = 300;

export type Reach = {
  /** By the key of a step's draft. */
  readonly steps: ReadonlyMap<number, StepReach>;
  readonly lacksMailServer: boolean;
  readonly problem: string;
};

const unknown: Reach = { steps: new Map(), lacksMailServer: false, problem: '' };

/**
 * Whom the steps reach, as they are typed. Only owners may ask. The last result stays until the next one arrives. `shared`:
 * the policy that the steps come from, or ''.
 */
export function useReach(
  groupId: string,
  drafts: readonly StepDraft[],
  isOwner: boolean,
  shared: string,
): Reach {
  const { client } = useSession().session;
  const [reach, setReach] = useState(unknown);
  useEffect(() => {
    if (!isOwner) return undefined;
    const stop = new AbortController();
    const load = async () => {
      // The time makes no difference, and may be half typed.
      const steps = drafts.map((draft) => ({ ...stepOf(draft), afterSeconds: 0 }));
      const policy = drafts.some(({ teamsWithheld }) => teamsWithheld)
        ? undefined
        : { ...defaultPolicy, steps, shared };
      try {
        const found = await UrgentClient.of(client).previewPolicy(groupId, policy, { signal: stop.signal });
        const byKey = new Map(found.steps.map((step, i) => [drafts[i]?.key ?? -1, step]));
        if (!stop.signal.aborted)
          setReach({ steps: byKey, lacksMailServer: !found.hasMailServer, problem: '' });
      } catch (error) {
        if (stop.signal.aborted) return;
        if (!(error instanceof ClientError)) throw error;
        setReach({ ...unknown, problem: readingProblem(error) });
      }
    };
    const timer = setTimeout(() => void load(), pause);
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [client, groupId, drafts, isOwner, shared]);
  return reach;
}
