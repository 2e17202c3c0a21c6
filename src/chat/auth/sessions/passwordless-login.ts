import type { ChatContext } from '../../context/chat-context.js';
import { ChatError, isRefusal } from '../../errors/chat-error.js';
import { findProfile } from '../../people/account-lookup.js';
import { foldUsername } from '../../people/username.js';
import { requireWhole } from '../../store-access/import-state.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import type { Passkeys } from '../second-factor/passkeys.js';
import type { SecondStep } from '../second-factor/second-step.js';
import type { LocalLoginRule } from './login-sources.js';
import type { OpenedSession, ProvenOwner, SessionOpening } from './session-opening.js';
import type { LoginRequest } from './sessions.js';

/** Logs people in who give no password: it was right a moment ago, or a passkey stands for it. */
export class PasswordlessLogin {
  constructor(
    private readonly context: ChatContext,
    private readonly guard: LoginGuard,
    private readonly opening: SessionOpening,
    private readonly step: Pick<SecondStep, 'tickets'>,
    private readonly passkeys: Pick<Passkeys, 'ownerIn'>,
    private readonly rule: LocalLoginRule,
  ) {}

  /** Completes a login whose first proof has got a ticket. Throws LOGIN_TOO_OLD or the errors of `SessionOpening`. */
  async withTicket(ticket: string, request: LoginRequest): Promise<OpenedSession> {
    const { accountId, folded, holds } = await this.step.tickets.read(ticket);
    return this.open(request, { accountId, folded, holds, ticket, second: request.second });
  }

  /** Throws PASSKEY_REFUSED or the errors of `SessionOpening`. */
  async withPasskey(passkey: string, request: LoginRequest): Promise<OpenedSession> {
    const accountId = this.passkeys.ownerIn(passkey);
    const profile = await findProfile(this.context.store, accountId);
    if (!profile) throw new ChatError('PASSKEY_REFUSED');
    const folded = foldUsername(profile.record.username);
    const second = { ...request.second, code: '', device: '', passkey, alone: true };
    const owner = { accountId, folded, second, holds: () => true };
    try {
      // Where only a provider decides who comes in, a passkey is no other way while the provider answers.
      await this.rule.require(accountId);
    } catch (error) {
      if (!isRefusal(error, 'PASSWORDS_OFF')) throw error;
      // Without `remember`, because a remembered device is a credential.
      const open = async () =>
        this.open(request, { ...owner, second: { passkey, alone: true }, breakGlass: true });
      const opened = await this.rule.breakGlass?.({
        accountId,
        passkey,
        address: request.address ?? '',
        open,
      });
      if (!opened) throw error;
      return opened;
    }
    return this.open(request, owner);
  }

  private async open(
    { deviceName, device, address = '', origin = '' }: LoginRequest,
    owner: Pick<ProvenOwner, 'accountId' | 'folded' | 'holds' | 'ticket' | 'second' | 'breakGlass'>,
  ): Promise<OpenedSession> {
    await requireWhole(this.context.store);
    const { accountId, folded } = owner;
    return this.opening.open({
      ...owner,
      deviceName,
      device,
      address,
      origin,
      also: async (tx) => this.guard.success(tx, accountId, { accountId, folded, origin }),
    });
  }
}
