import { useState } from 'react';
import type { PollInput } from '../../../../src/model/content/content.js';
import type { EditBase } from '../../../../src/client/outbox/outbox-change.js';
import { useSession } from '../../session/session-context.js';

/** Options can be empty. `base`: the version of the poll with which an edit began. */
type Typed = PollInput & { readonly base?: EditBase };

export type PollDraft = Typed & {
  readonly change: (part: Partial<PollInput>) => void;
  readonly discard: () => void;
};

/** By model, so that they end with the session. */
const drafts = new WeakMap<object, Map<string, Typed>>();

/** What was typed into the form for a poll. It outlasts the form, which Escape or the back button close in passing. */
export function usePollDraft(key: string, initial: Typed): PollDraft {
  const { model } = useSession();
  const [draft, setDraft] = useState(drafts.get(model)?.get(key) ?? initial);
  const change = (part: Partial<PollInput>) => {
    const next = { ...draft, ...part };
    drafts.set(model, (drafts.get(model) ?? new Map<string, Typed>()).set(key, next));
    setDraft(next);
  };
  return { ...draft, change, discard: () => void drafts.get(model)?.delete(key) };
}

/** The poll to send, without its empty options. */
export function draftedPoll({ question, single, options }: PollDraft): PollInput {
  const trimmed = options.map((option) => ({ ...option, text: option.text.trim() }));
  return {
    type: 'poll',
    question: question.trim(),
    single,
    options: trimmed.filter(({ text }) => text !== ''),
  };
}
