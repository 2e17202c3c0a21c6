import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  MessageService,
  type SubscribeRequestSchema,
  type SubscribeResponse,
} from '../../src/api/holdfast/v1/message_pb.js';
import type { HistoryWriter } from '../history/history-writer.js';
import type { Request, StreamEvent } from '../history/record.js';
import type { Random } from '../random.js';
import type { Caller, Login } from './caller.js';
import type { NodeChoice } from './node-choice.js';
import type { Recorder } from './recorder.js';

export type FollowerParts = {
  readonly caller: Caller;
  readonly recorder: Recorder;
  readonly history: HistoryWriter;
  readonly identity: { readonly username: string; readonly password: string };
  readonly nodes: NodeChoice;
  readonly random: Random;
};

/** The first request of a stream, as it is recorded and as it is sent. */
export type Beginning = {
  readonly call: Omit<Extract<Request, { op: 'subscribe' }>, 'op' | 'account' | 'session'>;
  readonly message: MessageInitShape<typeof SubscribeRequestSchema>;
};

/** The last message of each conversation begins with this text, so that followers know when to stop. */
export const lastText = 'last of';

/** A subscriber that changes nodes and resumes its stream. */
export abstract class Follower {
  private login: Login | undefined;
  private current: AbortController | undefined;
  /** The last resume token; empty if there was none. */
  protected token = '';
  /** Conversations whose last message was received. */
  readonly lasts = new Set<string>();

  constructor(protected readonly parts: FollowerParts) {}

  /** The account whose events it receives. */
  get username(): string {
    return this.parts.identity.username;
  }

  async run(stopped: AbortSignal): Promise<void> {
    const stop = () => this.current?.abort();
    stopped.addEventListener('abort', stop);
    while (!stopped.aborted) {
      const { username, password } = this.parts.identity;
      this.login ??= await this.parts.caller.login(this.parts.nodes.patient(), username, password);
      if (!this.login) this.parts.nodes.move();
      else await this.follow(this.login, stopped);
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    stopped.removeEventListener('abort', stop);
  }

  protected abstract begin(login: Login, node: number): Promise<Beginning> | Beginning;

  /** Converts an event to its record; undefined if it is not recorded. */
  protected abstract see(response: SubscribeResponse): StreamEvent | undefined;

  /** Runs one stream until it ends or its time is over. */
  private async follow(login: Login, stopped: AbortSignal): Promise<void> {
    const { caller, recorder, history, nodes, random } = this.parts;
    const { node } = nodes.next();
    const connection = recorder.connection(node);
    if (!(await connection.ready()) || stopped.aborted) return nodes.move();
    const { call, message } = await this.begin(login, node);
    const { token, account, session } = login;
    const id = recorder.begin(
      caller.name,
      node,
      { op: 'subscribe', ...call, account, session },
      connection.transport,
    );
    const controller = new AbortController();
    this.current = controller;
    // A subscriber on a suspended node receives nothing, so it changes nodes after a while.
    const timer = setTimeout(() => controller.abort(), random.int(500, 9_000));
    const failure = await connection.follow(MessageService.method.subscribe, message, {
      token,
      signal: controller.signal,
      onEvent: (response) => {
        const event = this.see(response);
        if (!event) return;
        const { resumeToken } = response;
        history.add({ type: 'event', id, event, token: resumeToken !== '' });
        if (resumeToken !== '') this.token = resumeToken;
      },
    });
    clearTimeout(timer);
    recorder.end(
      id,
      failure ? { outcome: 'refused', reason: failure.reason } : { outcome: 'ok', reason: '' },
    );
    if (failure) nodes.move();
    if (failure?.reason === 'SESSION_ENDED') this.login = undefined;
  }
}
