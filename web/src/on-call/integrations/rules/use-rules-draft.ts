import { useEffect, useState } from 'react';
import { askBeforeLeaving } from '../../../browser/ask-before-leaving.js';
import type { OpenSession } from '../../../session/app.js';
import { useSession } from '../../../session/session-context.js';
import type { RulesDraft } from './rules-draft.js';

/** By the integration's ID. They outlast a visit to an alert of the preview. */
const all = new WeakMap<OpenSession['model'], Map<string, RulesDraft | undefined>>();

/** An integration's unsaved rules. Undefined while nothing has changed. */
export function useRulesDraft(id: string): readonly [RulesDraft | undefined, (draft?: RulesDraft) => void] {
  const { model } = useSession();
  const [draft, setDraft] = useState(all.get(model)?.get(id));
  const isChanged = draft !== undefined;
  useEffect(() => (isChanged ? askBeforeLeaving() : undefined), [isChanged]);
  const change = (next?: RulesDraft) => {
    all.set(model, new Map(all.get(model)).set(id, next));
    setDraft(next);
  };
  return [draft, change];
}
