import { randomBytes } from 'node:crypto';
import type { JoinAudit } from '../../features/workspace/admin/join-audit-log.js';
import { keyFingerprint } from '../../cluster/certs/node-certificate.js';
import type { JoinContext } from './join-context.js';
import { JoinError } from './join-error.js';
import { isPending, type JoinState, type TokenRecord } from './join-store.js';
import { formatJoinToken, hashSecret, secretBytes, tokenId } from './join-token.js';

const maxTokens = 100;
const maxUsesLimit = 100;
const maxLifetimeDays = 365;

export type TokenInfo = {
  readonly id: string;
  readonly createTime: number;
  readonly expireTime: number;
  readonly uses: number;
  readonly maxUses: number;
  /** The nodes that have enrolled and not been admitted. */
  readonly pendingNodes: string[];
};

/** Creates, lists and revokes tokens. Methods throw JoinError, EtcdError and EngineError. */
export class JoinTokens {
  constructor(private readonly context: JoinContext) {}

  /** `lifetime`: in milliseconds. The token is returned only once the audit log has its entry. */
  async create(
    lifetime: number,
    maxUses: number,
    audit: JoinAudit,
  ): Promise<{ token: string; info: TokenInfo }> {
    const { store, membership, peerAddress, now } = this.context;
    if (lifetime <= 0 || lifetime > maxLifetimeDays * 86_400_000)
      throw new JoinError(`a token's lifetime must be between 1 second and ${maxLifetimeDays} days`);
    if (maxUses < 1 || maxUses > maxUsesLimit)
      throw new JoinError(`a token can have 1 to ${maxUsesLimit} uses`);
    const nodes = (await membership.current()).flatMap((member) => peerAddress(member) ?? []);
    if (nodes.length === 0) throw new JoinError('no node has announced its peer port yet. Try again.');
    const secret = randomBytes(secretBytes);
    const created = now();
    const record = {
      id: tokenId(secret),
      hash: hashSecret(secret),
      created,
      expires: created + lifetime,
      uses: 0,
      maxUses,
      revoked: false,
    };
    const made = await store.change((state, { certificate }) => {
      // Ended tokens stay while there is room, so that a refusal can say how they ended.
      if (state.tokens.length >= maxTokens) state.tokens = this.active(state);
      if (state.tokens.length >= maxTokens)
        throw new JoinError(`the cluster already has ${maxTokens} tokens. Revoke one first.`);
      state.tokens.push(record);
      return {
        token: formatJoinToken({ pin: keyFingerprint(certificate), secret, nodes }),
        info: this.describe(record, state),
      };
    });
    await audit({ action: 'join-token.create', tokenId: record.id });
    return made;
  }

  async list(): Promise<TokenInfo[]> {
    const state = await this.context.store.read();
    return this.active(state).map((token) => this.describe(token, state));
  }

  /** Also ends the token's pending enrolments, and a rotation then ends their certificates. Returns the token as it was before. Idempotent. */
  async revoke(id: string, audit: JoinAudit): Promise<TokenInfo> {
    const { store, now } = this.context;
    const find = ({ tokens }: JoinState): TokenRecord => {
      const token = tokens.find((one) => one.id === id);
      if (token) return token;
      throw new JoinError(
        'the cluster has no token with that ID. Run "holdfast node token --list" to see the IDs.',
      );
    };
    // A node that dies here leaves an entry too many, never a change without one.
    if (!find(await store.read()).revoked) await audit({ action: 'join-token.revoke', tokenId: id });
    return store.change((state) => {
      const token = find(state);
      const info = this.describe(token, state);
      token.revoked = true;
      state.enrolments = state.enrolments.filter((one) => one.tokenId !== id || !isPending(one, now()));
      const admitted = state.enrolments.filter((one) => one.tokenId === id && one.memberId !== undefined);
      if (token.uses > admitted.length) token.hasStrays = true;
      return info;
    });
  }

  private active(state: JoinState): TokenRecord[] {
    return state.tokens.filter(
      (token) =>
        !token.revoked &&
        ((this.context.now() < token.expires && token.uses < token.maxUses) ||
          this.describe(token, state).pendingNodes.length > 0),
    );
  }

  private describe(
    { id, created, expires, uses, maxUses }: TokenRecord,
    { enrolments }: JoinState,
  ): TokenInfo {
    const pending = enrolments.filter((one) => one.tokenId === id && isPending(one, this.context.now()));
    return {
      id,
      createTime: created,
      expireTime: expires,
      uses,
      maxUses,
      pendingNodes: pending.map(({ nodeId }) => nodeId),
    };
  }
}
