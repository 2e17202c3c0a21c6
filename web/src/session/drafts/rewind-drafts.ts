import { draftName } from './draft-name.js';
import type { Drafts } from './drafts.js';

const generationName = 'history generation';

/**
 * Unties drafts from message numbers and versions, once for each generation. The texts of open edits and of replies in threads move to
 * the draft of their conversation.
 */
export function rewindDrafts(drafts: Drafts, generation: number): void {
  if (Number(drafts.get(generationName)) === generation) return;
  drafts.set(generationName, `${generation}`);
  for (const name of drafts.names()) {
    const [, conversationId] = /^(?:edit \d+|thread) (\S+)/.exec(name) ?? [];
    if (conversationId !== undefined) {
      const [draft, text] = [draftName({ conversationId }), drafts.get(name)];
      // Another tab may have moved it.
      if (!drafts.get(draft).includes(text)) drafts.set(draft, `${drafts.get(draft)}\n${text}`.trimStart());
    }
    if (/^(about|base|edit|shared|thread) /.test(name)) drafts.set(name, '');
  }
}
