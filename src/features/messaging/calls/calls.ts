import { createHmac } from 'node:crypto';
import type { Core } from '../../../chat/chat-host.js';
import {
  maxSignalBytes,
  maxCallMembers,
  type CallSettings,
  type OwnCallSignal,
} from '../../../model/calls.js';
import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import { isGroupId, requireUnencrypted } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { isBlocking } from '../../../chat/membership/direct-heads.js';
import { authorize } from '../../../chat/membership/group-permissions.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { tables } from '../../../chat/tables/tables.js';
import { callReasons } from './reasons.js';

/** Seconds for which a device may use the TURN servers. They check it during a call, too. */
const credentialTime = 24 * 3_600;
/** In KiB for each person: enough to join a full call several times, and then to stay in it. */
const signalRate = { burst: 1_000, perMinute: 600 };

export type CallOptions = {
  readonly enabled: boolean;
  /** URLs of STUN servers. */
  readonly stun: readonly string[];
  /** `secret`: shared with these servers, which call it the static auth secret. */
  readonly turn?:
    | { readonly urls: readonly string[]; readonly secret: string; readonly only: boolean }
    | undefined;
};

/** Lets the members of a conversation find each other for a call (CallService in call.proto). It stores nothing. */
export class Calls {
  private readonly rate: RateLimit;

  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses' | 'live'>,
    private readonly options: CallOptions = { enabled: true, stun: [] },
  ) {
    this.rate = new RateLimit(signalRate, core.context.elapsed);
  }

  settings({ accountId }: Caller): CallSettings {
    const { enabled, stun, turn } = this.options;
    if (!enabled) return { enabled, iceServers: [], relayOnly: false };
    const iceServers = stun.length > 0 ? [{ urls: [...stun], username: '', credential: '' }] : [];
    if (turn) {
      // The form of "A REST API for Access to TURN Services", which coturn and others check.
      const username = `${Math.floor(this.core.context.now() / 1_000) + credentialTime}:${accountId}`;
      const credential = createHmac('sha1', turn.secret).update(username).digest('base64');
      iceServers.push({ urls: [...turn.urls], username, credential });
    }
    return { enabled, iceServers, relayOnly: turn?.only ?? false };
  }

  async signal(caller: Caller, { conversationId, toAccountId, content }: OwnCallSignal): Promise<void> {
    const { accountId } = caller;
    if (!this.options.enabled) throw new ChatError(callReasons.VOICE_CALLS_OFF);
    requireUnencrypted(conversationId);
    assertNotSilenced(caller);
    const bytes = Buffer.byteLength(content);
    if (bytes === 0 || bytes > maxSignalBytes || toAccountId.length > 64)
      throw new ChatError(callReasons.VOICE_SIGNAL_INVALID);
    const retryDelay = Math.ceil(this.rate.delay(accountId));
    if (retryDelay > 0) throw new ChatError('CALLS_TOO_MANY', { retryDelay });
    this.rate.take(accountId, Math.ceil(bytes / 1_024));
    const settings = isGroupId(conversationId) ? tables.group.at(conversationId) : undefined;
    const { access, rows } = await this.core.accesses.read(caller, conversationId, [settings]);
    const signal = { conversationId, accountId, toAccountId, content };
    if (access.kind === 'direct') {
      // Somebody who is blocked must not notice it.
      if (access.head.readable.some(isBlocking)) return;
      await this.core.live.spread({ ...signal, username: access.info.memberNames[access.self] ?? '' });
      return;
    }
    if (access.head.memberCount > maxCallMembers) throw new ChatError(callReasons.VOICE_GROUP_TOO_LARGE);
    const [group] = rows;
    if (!group) throw new ChatError('CONVERSATION_NOT_FOUND');
    authorize(access.member, 'post', group.record);
    await this.core.live.spread({ ...signal, username: access.member.username });
  }
}
