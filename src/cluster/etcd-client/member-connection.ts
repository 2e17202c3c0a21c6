import { connect, type ClientHttp2Session } from 'node:http2';
import { createConnection } from 'node:net';
import { afterReceiving } from '../../platform/http2/after-receiving.js';
import { MemberCall, type CallListener, type CallRequest } from './member-call.js';

/** Milliseconds between pings while calls run, and for the response. etcd refuses more frequent ones. */
const [pingInterval, pingTimeout] = [10_000, 5_000];
/** Bytes of a response that etcd may send before they are read. */
const streamWindow = 1_024 * 1_024;
/** HTTP/2 has stream ids for twice as many. */
const mostCalls = 2 ** 29;

/**
 * One HTTP/2 connection to a member. Its calls wait until the member has greeted, so those that fail earlier were
 * certainly not sent. It keeps the program running only while it has calls.
 */
export class MemberConnection {
  private readonly session: ClientHttp2Session;
  private readonly calls = new Set<MemberCall>();
  private readonly pinging: NodeJS.Timeout;
  private silence: NodeJS.Timeout | undefined;
  private isGreeted = false;
  private isDropped = false;
  private started = 0;

  /** `target`: HOST:PORT, or `unix:` and the path of a socket. */
  constructor(target: string) {
    const path = target.startsWith('unix:') ? target.slice('unix:'.length) : undefined;
    this.session = connect(`http://${path === undefined ? target : 'localhost'}`, {
      settings: { enablePush: false, initialWindowSize: streamWindow },
      maxSessionMemory: 1_024,
      ...(path !== undefined && { createConnection: () => createConnection(path) }),
    });
    this.pinging = setInterval(() => this.ping(), pingInterval).unref();
    this.session.once('remoteSettings', () => this.begin());
    this.session.on('error', (cause: Error) => this.drop(cause.message, cause));
    this.session.on('close', () => this.drop('the connection was lost'));
  }

  get takesCalls(): boolean {
    return !this.isDropped && !this.session.closed && !this.session.destroyed && this.started < mostCalls;
  }

  start(request: CallRequest, listener: CallListener): MemberCall {
    const call = new MemberCall(request, {
      onMessage: (message) => listener.onMessage(message),
      onEnd: (error) => {
        this.calls.delete(call);
        if (this.calls.size === 0) this.rest();
        listener.onEnd(error);
      },
    });
    if (this.calls.size === 0) this.session.ref();
    this.calls.add(call);
    this.started += 1;
    if (this.isGreeted) call.send(this.session);
    return call;
  }

  /** Whether it has ended, with all its calls. */
  get isOver(): boolean {
    return this.isDropped || (this.session.destroyed && this.calls.size === 0);
  }

  /** Ends all calls. Idempotent. */
  close(): void {
    this.drop('the client is closed');
  }

  private begin(): void {
    if (this.isDropped || this.session.destroyed) return;
    this.isGreeted = true;
    this.session.setLocalWindowSize(4 * streamWindow);
    for (const call of this.calls) call.send(this.session);
  }

  private rest(): void {
    if (this.takesCalls) this.session.unref();
    else this.close();
  }

  private ping(): void {
    if (!this.isGreeted || this.calls.size === 0 || this.session.destroyed) return;
    this.silence = setTimeout(() => this.drop('the member does not respond'), pingTimeout).unref();
    this.session.ping(() => clearTimeout(this.silence));
  }

  private drop(details: string, cause?: Error): void {
    if (this.isDropped) return;
    this.isDropped = true;
    clearInterval(this.pinging);
    clearTimeout(this.silence);
    const calls = [...this.calls];
    this.calls.clear();
    afterReceiving(() => this.session.destroy());
    for (const call of calls) call.fail(call.isSent ? 'OUTCOME_UNKNOWN' : 'NOT_SENT', details, cause);
  }
}
