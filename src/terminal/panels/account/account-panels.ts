import { encryptionAdvice } from '../../../client-node/encryption-text.js';
import { isLastDevice } from '../../../client-node/node-encryption.js';
import { logOut } from '../../../client/login/log-out.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { printable } from '../../../client/display-text/printable.js';
import type { People } from '../../../client/people.js';
import type { Privacy } from '../../../client/types.js';
import type { Logins } from '../../login/logins.js';
import type { Look } from '../../render/row.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { FormPanel } from '../../widgets/form-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { BlockedPanel } from '../people/blocked-panel.js';

/** The panels that change the account or end the login. */
export class AccountPanels {
  constructor(
    private readonly host: PanelOpener,
    private readonly parts: {
      readonly session: ChatSession;
      readonly people: People;
      readonly logins: Logins;
      readonly say: (text: string, tone?: Look['tone']) => void;
      /** Runs an action that ends the login, and then closes the workspace. Throws what the action throws. */
      readonly leave: (action: () => Promise<void>) => Promise<void>;
    },
  ) {}

  showAccount(): void {
    const { session, people } = this.parts;
    const name = printable(people.fullName(session.saved.username));
    this.host.show(
      new ChoicePanel(this.host, 'Settings', `Signed in as ${name}.`, [
        { key: 'n', label: 'edit profile', run: () => this.showProfile() },
        { key: 'v', label: 'privacy', run: () => this.showPrivacy() },
        { key: 'p', label: 'change password', run: () => this.showPassword() },
        { key: 'b', label: 'blocked people', run: () => this.showBlocked() },
        { key: 'o', label: 'sign out', run: () => this.logOut() },
        { key: 'd', label: 'delete account', run: () => this.showDeletion() },
      ]),
    );
  }

  async logOut(): Promise<void> {
    const { session, logins } = this.parts;
    const run = async () =>
      this.parts.leave(async () => {
        await logOut(session.client);
        await logins.forget(session.saved);
      });
    if (!(await isLastDevice(session.client, logins.stateFolder, session.saved.accountId))) return run();
    this.host.show(
      new ChoicePanel(this.host, 'Sign out?', encryptionAdvice.lastDevice, [
        { key: 'n', label: 'cancel', run: () => this.host.back() },
        { key: 'y', label: 'yes, sign out', run },
      ]),
    );
  }

  private showBlocked(): void {
    const { session, people, say } = this.parts;
    this.host.show(new BlockedPanel(this.host, { client: session.client, people, say }));
  }

  private async showPrivacy(): Promise<void> {
    const { people } = this.parts.session.client;
    let privacy = await people.getPrivacy();
    const choice = (key: string, name: keyof Privacy, label: string): Choice => ({
      key,
      label: `${label}: ${privacy[name] ? 'hidden' : 'shown'}`,
      run: async () => {
        privacy = await people.setPrivacy({ [name]: !privacy[name] });
      },
    });
    const text =
      "Choose what other people can see. If you hide your read receipts, you won't see anyone else's. Some channels require read receipts from everyone.";
    this.host.show(
      new ChoicePanel(this.host, 'Privacy', text, () => [
        choice('o', 'hidePresence', 'online status'),
        choice('w', 'hideTyping', 'typing indicator'),
        choice('r', 'hideReading', 'read receipts'),
      ]),
    );
  }

  private async showProfile(): Promise<void> {
    const { session, people, say } = this.parts;
    const { accountId, username } = session.saved;
    const [profile] = await session.client.people.getProfiles([accountId]);
    this.host.show(
      new FormPanel(this.host, {
        title: 'Edit profile',
        text: `Your name appears next to @${printable(username)}, and people can search for it. Both fields are optional.`,
        fields: [
          { label: 'Name', value: profile?.displayName ?? '' },
          { label: 'Status', value: profile?.status ?? '' },
        ],
        doing: 'Saving…',
        submit: async ([displayName = '', status = '']) => {
          // Sending the same status again would remove its expiry.
          const change = { displayName, ...(status !== profile?.status && { status }) };
          people.learn([await session.client.people.setProfile(change)]);
          this.host.close();
          say(`You now appear as ${printable(people.fullName(username))}.`);
        },
      }),
    );
  }

  showPassword(): void {
    const { session, say } = this.parts;
    this.host.show(
      new FormPanel(this.host, {
        title: 'Change password',
        text: 'This signs you out on all your other devices.',
        fields: [
          { label: 'Current password', secret: true },
          { label: 'New password', secret: true },
          { label: 'Confirm password', secret: true },
        ],
        doing: 'Saving…',
        submit: async ([oldPassword = '', newPassword = '', again]) => {
          if (newPassword !== again) throw new Error("The new passwords don't match. Nothing was changed.");
          await session.client.changePassword({ oldPassword, newPassword });
          this.host.close();
          say('Password changed. Your other devices were signed out.');
        },
      }),
    );
  }

  private showDeletion(): void {
    const { session, logins } = this.parts;
    const name = printable(session.saved.username);
    this.host.show(
      new FormPanel(this.host, {
        title: 'Delete account',
        text: `This permanently deletes the account ${name}. Someone else can then take the username. Other people keep the messages you sent. If you don't have a password, leave the field empty.`,
        fields: [{ label: 'Password', secret: true }],
        doing: 'Deleting…',
        submit: async ([password = '']) => {
          await this.parts.leave(async () => {
            await session.client.deleteAccount(password);
            await logins.forgetAccount(session.saved);
          });
        },
      }),
    );
  }
}
