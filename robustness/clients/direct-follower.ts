import type { SubscribeResponse } from '../../src/api/holdfast/v1/message_pb.js';
import type { StreamEvent } from '../history/record.js';
import type { Login } from './caller.js';
import { Follower, lastText, type Beginning } from './follower.js';
import { seenEvent } from './seen.js';

/** Follows direct conversations, and resumes with a token or with cursors. */
export class DirectFollower extends Follower {
  private chain = '';
  private everything = false;
  private readonly cursors = new Map<string, number>();

  protected override async begin(login: Login, node: number): Promise<Beginning> {
    const { recorder, random } = this.parts;
    // With the id of a conversation, a new chain can begin with the first messages.
    const conversation = await this.anyConversation(login, node);
    if (this.token === '') {
      this.chain = recorder.nextId();
      this.everything = conversation !== undefined;
      this.cursors.clear();
      const { chain } = this;
      // A cursor of any conversation makes all others begin with their first message.
      if (conversation !== undefined)
        return { call: { chain, from: 'start' }, message: { cursors: { [conversation]: 0n } } };
      return { call: { chain, from: 'now' }, message: {} };
    }
    const { chain } = this;
    // Cursors are complete only if the chain began with the first messages. Otherwise, it must resume with a
    // token.
    if (this.everything && this.cursors.size > 0 && random.chance(0.3)) {
      const cursors = Object.fromEntries([...this.cursors].map(([id, seq]) => [id, BigInt(seq)]));
      const call = { chain, from: 'cursors' as const, cursors: Object.fromEntries(this.cursors) };
      return { call, message: { cursors } };
    }
    return { call: { chain, from: 'token' }, message: { resumeToken: this.token } };
  }

  protected override see(response: SubscribeResponse): StreamEvent | undefined {
    const event = seenEvent(response);
    if (event?.kind === 'message') {
      const { conversation, seq, text } = event.message;
      this.cursors.set(conversation, seq);
      if (text.startsWith(lastText)) this.lasts.add(conversation);
    }
    return event;
  }

  /**
   * Returns a conversation of the account; undefined if none is found. Asks for one only when a chain begins.
   */
  private async anyConversation(login: Login, node: number): Promise<string | undefined> {
    const { caller, random } = this.parts;
    if (this.token !== '' || random.chance(0.5)) return undefined;
    const way = { node, deadline: 2_500 };
    const { reply } = await caller.listConversations(way, login, 1, caller.firstPage());
    return reply?.conversations[0]?.id;
  }
}
