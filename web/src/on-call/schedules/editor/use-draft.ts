import { useState } from 'react';
import type { Schedule } from '../../../../../src/client/rpc/on-call-client.js';
import { go } from '../../../navigation/route.js';
import { ownZone } from '../../../notifications/quiet-hours/use-quiet.js';
import type { OpenSession } from '../../../session/app.js';
import { useSession } from '../../../session/session-context.js';
import { draftOf, newDraft, type ScheduleDraft } from './schedule-draft.js';

/** Open editors by the schedule's name, which is empty for a new one. They outlast a visit to a conversation. */
const all = new WeakMap<OpenSession['model'], Map<string, ScheduleDraft>>();

function draftsOf({ model }: OpenSession): Map<string, ScheduleDraft> {
  const drafts = all.get(model) ?? new Map<string, ScheduleDraft>();
  all.set(model, drafts);
  return drafts;
}

/** The draft of a schedule. Undefined while its editor is closed. */
export function useDraft(
  name: string,
): readonly [ScheduleDraft | undefined, (draft?: ScheduleDraft) => void] {
  const drafts = draftsOf(useSession());
  const [draft, setDraft] = useState(drafts.get(name));
  const change = (next?: ScheduleDraft) => {
    if (next) drafts.set(name, next);
    else drafts.delete(name);
    setDraft(next);
  };
  return [draft, change];
}

/** Returns a function that goes to the editor of a schedule, or of a new one, from another page. */
export function useOpenEditor(): (schedule?: Schedule) => void {
  const open = useSession();
  return (schedule) => {
    const [drafts, name] = [draftsOf(open), schedule?.name ?? ''];
    if (!drafts.has(name))
      drafts.set(name, schedule ? draftOf(schedule) : newDraft(open.saved.username, ownZone()));
    go({ page: 'on-call', part: 'schedules', name: schedule?.name });
  };
}
