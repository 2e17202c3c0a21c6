import { encryptionAdvice, hasKeys, standingText } from '../../../client-node/encryption-text.js';
import { encryptionOf } from '../../../client-node/node-encryption.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { printable } from '../../../client/display-text/printable.js';
import type { EncryptedMember, Encryption } from '../../../client/encryption/encryption.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';

/** The panels about who can read an encrypted conversation. */
export class TrustPanels {
  constructor(
    private readonly host: PanelOpener,
    private readonly session: ChatSession,
  ) {}

  /** Replaces all open panels. */
  async showMembers(conversationId: string): Promise<void> {
    const { host } = this;
    const { client, outbox } = this.session;
    const encryption = await encryptionOf(client);
    const all = await encryption.members(conversationId);
    const members = all.toSorted((a, b) => Number(b.needsDecision) - Number(a.needsDecision));
    const isBlocked = members.some(({ needsDecision }) => needsDecision);
    const held = outbox.entries.filter(
      ({ target, state, problem }) =>
        target.conversationId === conversationId &&
        state === 'refused' &&
        problem?.reason === 'ENCRYPTION_CONFIRMATION_NEEDED',
    );
    const send = async () => {
      for (const { key, text } of held) await outbox.edit(key, text);
      host.close();
    };
    const choices: Choice[] = members.map((member, i) => ({
      key: i < 9 ? String(i + 1) : ' ',
      label: `${printable(member.username)}: ${standingText(member)}`,
      run: () => this.showMember(encryption, conversationId, member),
    }));
    if (held.length > 0 && !isBlocked)
      choices.unshift({
        key: 's',
        label: held.length === 1 ? 'send your message' : 'send your messages',
        run: send,
      });
    const text = isBlocked
      ? 'Nothing is sent here until you decide who can read it. Choose a person.'
      : "Messages and files are end-to-end encrypted. The conversation's name, members, mentions and reactions are not. Polls, calls, forwarding, scheduled messages and bots aren't available.";
    host.close();
    host.show(new ChoicePanel(host, 'Who can read your messages', text, choices));
  }

  private showMember(encryption: Encryption, conversationId: string, member: EncryptedMember): void {
    const { host } = this;
    const { standing, needsDecision } = member;
    const name = printable(member.username);
    const then = (change: () => Promise<void>) => async () => {
      await change();
      await this.showMembers(conversationId);
    };
    // First, so that an Enter that was meant for the message box decides nothing.
    const back: Choice = { key: 'n', label: 'go back', run: () => host.back() };
    const verify = async () => {
      const person = await encryption.person(member.username);
      if (person.accountId !== member.accountId || person.key !== member.key)
        throw new Error('Their keys have just changed. Open the list of members again.');
      const digits = person.safetyNumber.replace(/((?:\d+ ){3}\d+) /g, '$1\n');
      const text = `Compare this safety number with ${name}, in person or on a call outside Holdfast.\n\n${digits}`;
      const matches = {
        key: 'y',
        label: 'the numbers match',
        run: then(async () => encryption.verify(person)),
      };
      host.show(new ChoicePanel(host, `Verify ${name}`, text, [back, matches]));
    };
    const mayConfirm = hasKeys(member) && standing !== 'trusted';
    const choices = [back];
    if (hasKeys(member)) choices.push({ key: 'v', label: 'compare safety numbers', run: verify });
    if (mayConfirm)
      choices.push({
        key: 'c',
        label: `confirm, and let ${name} read`,
        run: then(async () => encryption.confirm(conversationId, member)),
      });
    if (needsDecision)
      choices.push({
        key: 'w',
        label: `send without ${name}`,
        run: then(async () => encryption.exclude(conversationId, member)),
      });
    const text = `${name}: ${standingText(member)}.${mayConfirm ? `\n\n${encryptionAdvice.confirm}` : ''}`;
    host.show(new ChoicePanel(host, name, text, choices));
  }
}
