import { PersonalClient } from '../../../src/client/rpc/personal-client.js';
import { SharedDrafts, type DraftStorage } from '../../../src/client/drafts/shared-drafts.js';
import { draftName } from './drafts/draft-name.js';
import type { OpenSession } from './app.js';
import type { Drafts } from './drafts/drafts.js';

const all = new WeakMap<OpenSession, SharedDrafts>();

/** The drafts of an account, shared between its devices. */
export function sharedDraftsOf(open: OpenSession): SharedDrafts {
  const known = all.get(open);
  if (known) return known;
  const { client } = open.session;
  const calls = PersonalClient.of(client);
  const storage = storageIn(open.drafts);
  const shared = new SharedDrafts({ calls, model: open.model, storage, clock: client.clock });
  all.set(open, shared);
  client.rewinds.subscribe(() => shared.forgetVersions());
  shared.start();
  return shared;
}

/** Stores the server's versions together with the drafts, so that both are removed together. */
function storageIn(drafts: Drafts): DraftStorage {
  const nameOf = (id: string) => draftName({ conversationId: id });
  const keptName = (id: string) => `shared ${id}`;
  return {
    ids: () => {
      const names = drafts.names().flatMap((name) => /^(?:id|shared) (.+)/.exec(name)?.[1] ?? []);
      return [...new Set(names)];
    },
    text: (id) => drafts.get(nameOf(id)),
    write: (id, text) => drafts.set(nameOf(id), text),
    kept: (id) => drafts.get(keptName(id)),
    keep: (id, value) => drafts.set(keptName(id), value),
  };
}
