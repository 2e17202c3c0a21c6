import type { InteractionClient } from '../../client/rpc/interaction-client.js';
import type { ChatClient } from '../../client/chat-client.js';
import {
  groupRequest,
  memberRequest,
  suggestedMentionsOfAll,
  suggestedGroups,
  suggestedMembers,
  suggestedTeams,
} from '../../client/input/name-suggestions.js';
import { typedCommand, typedName, type TypedName as Mention } from '../../client/input/typed-name.js';
import type { People } from '../../client/people.js';
import type { TeamClient } from '../../client/rpc/team-client.js';
import type { GroupSummary } from '../../client/types.js';
import { encryptionLimits } from '../../model/content/encryption.js';
import type { Hint } from '../input/shortcut.js';
import { sentence } from '../widgets/form.js';
import type { OpenConversation } from './open-conversation.js';

/** Milliseconds after the last key until the request. */
const patience = 100;

/** The last completion, which the next Tab replaces by the next name. */
type Done = {
  readonly from: number;
  readonly text: string;
  readonly names: readonly string[];
  readonly at: number;
};

/** Completes `@` and the name of a member in the text of a group, and `#` and the name of a group in any text. */
export class MentionCompletion {
  private open: OpenConversation | undefined;
  /** What names were asked for, with its sign; undefined if no name is being typed. */
  private typed: string | undefined;
  /** Undefined while they are being loaded. */
  private names: readonly string[] | undefined;
  private done: Done | undefined;
  /** Tab was pressed before the names were there. */
  private hurried: TypedName | undefined;
  /** Enter was pressed after that: what is to be done once the name is there. */
  private awaiting: (() => void) | undefined;
  /** Resolves once the answer for `hurried` is handled. */
  private asking: Promise<void> = Promise.resolve();
  private timer: NodeJS.Timeout | undefined;
  private asked = new AbortController();

  constructor(
    private readonly parts: {
      readonly client: Pick<ChatClient, 'groups'>;
      readonly teams: Pick<TeamClient, 'list'>;
      readonly commands?: Pick<InteractionClient, 'listCommands'>;
      readonly accountId: string;
      readonly people: Pick<People, 'of' | 'with'>;
      /** The groups that the person is in. */
      readonly ownGroups: () => readonly Pick<GroupSummary, 'handle' | 'title'>[];
      readonly redraw: () => void;
      readonly say: (text: string) => void;
    },
  ) {}

  /** The names that Tab inserts, one after the other. */
  get hints(): readonly Hint[] {
    const names = this.typed === undefined ? [] : (this.names ?? []);
    return names.length > 0 ? [['Tab', names.join(' ')]] : [];
  }

  /** To be called after each key in a text. */
  look(open: OpenConversation): void {
    // The names that are awaited are for the text as it was when Tab was pressed.
    if (this.hurried) return;
    const word = this.wordIn(open);
    if (open === this.open && written(word) === this.typed) return;
    this.stop();
    this.open = open;
    this.typed = written(word);
    if (word) this.timer = setTimeout(() => void this.ask(open, word), patience);
  }

  /** Completes the name before the cursor. Returns false if there is none. */
  complete(open: OpenConversation): boolean {
    const { editor } = open;
    if (this.open === open && this.done && this.done.names.length > 1) {
      const { from, text, names, at } = this.done;
      if (editor.cursor === from + text.length && editor.text.startsWith(text, from)) {
        this.insert(open, from, text.length, names, (at + 1) % names.length);
        return true;
      }
    }
    const word = this.wordIn(open);
    if (!word) return false;
    if (this.open === open && this.typed === written(word) && this.names) {
      this.finish(open, word, this.names);
      return true;
    }
    this.stop();
    this.open = open;
    this.typed = written(word);
    this.hurried = word;
    this.asking = this.ask(open, word);
    return true;
  }

  /** Does something at once, or when the name is complete that Tab was pressed for. */
  afterwards(action: () => void): void {
    if (this.hurried) this.awaiting = action;
    else action();
  }

  /** Resolves once no action of `afterwards` waits for a name. */
  async settled(): Promise<void> {
    if (this.awaiting) await this.asking;
  }

  /** Ends running work. */
  stop(): void {
    clearTimeout(this.timer);
    this.asked.abort();
    this.names = undefined;
    this.typed = undefined;
    this.hurried = undefined;
    this.awaiting = undefined;
  }

  /** Only groups have members to name. */
  private wordIn({ editor, mayBeGroup }: OpenConversation): TypedName | undefined {
    const word = typedWord(editor.text, editor.cursor);
    return word?.sign === '@' && !mayBeGroup ? undefined : word;
  }

  private async ask(open: OpenConversation, { sign, query }: TypedName): Promise<void> {
    const { redraw, say } = this.parts;
    this.asked = new AbortController();
    const { signal } = this.asked;
    try {
      const names = await (sign === '#'
        ? this.groups(open, query, signal)
        : sign === '/'
          ? this.commands(open, query, signal)
          : this.members(open, query, signal));
      if (signal.aborted) return;
      this.names = names.map((name) => `${sign}${name}`);
    } catch (error) {
      if (signal.aborted) return;
      if (this.hurried) say(sentence(error));
      this.hurried = undefined;
      this.awaiting = undefined;
      return;
    }
    const { hurried, awaiting } = this;
    this.hurried = undefined;
    this.awaiting = undefined;
    if (hurried && this.finish(open, hurried, this.names)) awaiting?.();
    redraw();
  }

  private async commands(
    { names: { conversationId } }: OpenConversation,
    query: string,
    signal: AbortSignal,
  ): Promise<readonly string[]> {
    if (conversationId === undefined) return [];
    const all = (await this.parts.commands?.listCommands(conversationId, { signal })) ?? [];
    return [...new Set(all.map(({ name }) => name))].filter((name) => name.startsWith(query.toLowerCase()));
  }

  private async members(
    open: OpenConversation,
    query: string,
    signal: AbortSignal,
  ): Promise<readonly string[]> {
    const { client, accountId: me, people } = this.parts;
    const { conversationId } = open.names;
    if (conversationId === undefined || !open.mayBeGroup) return [];
    // Members can be completed without them.
    const teams = this.parts.teams.list({ signal }).catch(() => []);
    // No part of an encrypted text goes to a server, so all members are loaded.
    const request = open.isEncrypted
      ? { conversationId, pageSize: encryptionLimits.members }
      : memberRequest(conversationId, query);
    const asked = client.groups.listMembers(request, { signal });
    const { items: found } = await people.with(asked, ({ accountId }) => [accountId]);
    const { messages } = open.timeline.getSnapshot();
    const names = suggestedMembers(query, { messages, found, me, people });
    const teamNames = suggestedTeams(query, await teams).map(({ name }) => name);
    return [...names, ...teamNames, ...suggestedMentionsOfAll(query, open.group, names)];
  }

  /** The person's own ones first. */
  private async groups(
    open: OpenConversation,
    query: string,
    signal: AbortSignal,
  ): Promise<readonly string[]> {
    const { client, ownGroups } = this.parts;
    const { items } = open.isEncrypted
      ? { items: [] }
      : await client.groups.list(groupRequest(query), { signal });
    return suggestedGroups(query, [...ownGroups(), ...items]).map(({ handle }) => handle);
  }

  /** False: there is no such name. */
  private finish(open: OpenConversation, word: TypedName, names: readonly string[]): boolean {
    const { editor } = open;
    const { from, sign, query } = word;
    // More may have been typed meanwhile, or everything deleted.
    if (written(typedWord(editor.text, from + query.length + 1)) !== written(word)) return false;
    if (names.length === 0) {
      const whose = sign === '#' ? 'No channel name' : sign === '/' ? 'No command' : 'No member name';
      this.parts.say(`${whose} starts with "${query}".`);
      return false;
    }
    this.insert(open, from, query.length + 1, names, 0);
    return true;
  }

  private insert(
    open: OpenConversation,
    from: number,
    length: number,
    names: readonly string[],
    at: number,
  ): void {
    const { editor } = open;
    const space = /^\s/.test(editor.text.slice(from + length)) ? '' : ' ';
    const text = `${names[at] ?? ''}${space}`;
    editor.exchange(from, from + length, text);
    clearTimeout(this.timer);
    this.typed = undefined;
    this.names = undefined;
    this.done = { from, text, names, at };
    open.draft.edited();
  }
}

type TypedName = Omit<Mention, 'sign'> & { readonly sign: Mention['sign'] | '/' };

function typedWord(text: string, cursor: number): TypedName | undefined {
  const query = typedCommand(text.slice(0, cursor));
  return query === undefined ? typedName(text, cursor) : { from: 0, sign: '/', query };
}

function written(word: TypedName | undefined): string | undefined {
  return word && `${word.sign}${word.query}`;
}
