import { constants, type Http2Stream } from 'node:http2';
import { isSameBytes } from '../../platform/text/same-bytes.js';
import type { PeerCaller, PeerGate, SecretPair } from '../../rpc/node-view.js';
import type { NodeDirectory } from './node-directory.js';
import type { NodeSecrets } from './node-secrets.js';
import type { ProcessTokens } from './process-tokens.js';

export type PeerAccessDependencies = {
  readonly managed: boolean;
  readonly secrets: Pick<NodeSecrets, 'accepted' | 'retired'>;
  readonly directory: Pick<NodeDirectory, 'get'>;
  /** Undefined for a managed node, whose clients' ports serve no nodes. */
  readonly tokens: Pick<ProcessTokens, 'accepts' | 'verify'> | undefined;
  readonly members: () => readonly { readonly name: string }[];
  /** Called when a caller has the secret but is not known as a member. It may have just joined. */
  readonly onUnknown: () => void;
};

export class PeerAccess implements PeerGate {
  private readonly streams = new Map<Http2Stream, () => boolean>();

  constructor(private readonly dependencies: PeerAccessDependencies) {}

  get managed(): boolean {
    return this.dependencies.managed;
  }

  /** A connection grants nothing by itself, so retired secrets can open one too. */
  get pskSecrets(): readonly string[] {
    const { accepted, retired } = this.dependencies.secrets;
    return [...accepted, ...retired].map(({ commitSecret }) => commitSecret);
  }

  admit(caller: PeerCaller): SecretPair | undefined {
    const pair = pairOf(caller, this.dependencies.secrets.accepted);
    if (!pair || this.isMember(caller)) return pair;
    this.dependencies.onUnknown();
    return undefined;
  }

  async mayUseData(caller: PeerCaller): Promise<boolean> {
    return (await this.dependencies.tokens?.verify(caller)) ?? true;
  }

  /** Whether the caller has shown the key of a member, which only managed nodes can. It may lack the current secrets. */
  hasMemberKey(caller: PeerCaller): boolean {
    return this.managed && this.isMember(caller);
  }

  /** Whether the caller names a member, and has retired secrets. It may be that member, or a machine that was removed. */
  hasRetiredSecret(caller: PeerCaller): boolean {
    return pairOf(caller, this.dependencies.secrets.retired) !== undefined && this.isMember(caller);
  }

  track(stream: Http2Stream, caller: PeerCaller, isFinite: boolean): void {
    if (stream.destroyed || !this.admit(caller)) return;
    const { tokens } = this.dependencies;
    const isCurrent = () => this.admit(caller) !== undefined && (tokens?.accepts(caller) ?? true);
    this.streams.set(stream, () => (isFinite ? this.isMember(caller) : isCurrent()));
    stream.once('close', () => this.streams.delete(stream));
  }

  /** Ends the streams of callers that would be refused now. */
  recheck(): void {
    for (const [stream, isAllowed] of this.streams) {
      if (isAllowed()) continue;
      stream.close(constants.NGHTTP2_CANCEL);
      // `close` alone waits until the caller has read what was written.
      stream.destroy();
    }
  }

  private isMember({ sender, peerKey }: PeerCaller): boolean {
    const { managed, members, directory } = this.dependencies;
    if (sender === undefined || !members().some(({ name }) => name === sender)) return false;
    // Every former member has the authority's key, so a name in a certificate proves too little.
    return !managed || (peerKey !== undefined && peerKey === directory.get(sender)?.key);
  }
}

function pairOf({ authorization }: PeerCaller, pairs: readonly SecretPair[]): SecretPair | undefined {
  const shown = Buffer.from(authorization ?? '');
  return pairs.find(({ secret }) => {
    const expected = Buffer.from(`Bearer ${secret}`);
    return isSameBytes(shown, expected);
  });
}
