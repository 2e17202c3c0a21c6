import { logOut } from '../../../client/login/log-out.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { printable } from '../../../client/display-text/printable.js';
import type { People } from '../../../client/people.js';
import type { Privacy } from '../../../client/types.js';
import type { Logins } from '../../login/logins.js';
import type { Look } from '../../render/row.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { Choice } from '../../widgets/choice-panel.js';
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
      new ChoicePanel(this.host, 'Settings', `You are ${name}.`, [
        { key: 'n', label: 'set your name and status', run: () => this.showProfile() },
        { key: 'v', label: 'what others see of you', run: () => this.showPrivacy() },
        { key: 'p', label: 'change the password', run: () => this.showPassword() },
        { key: 'b', label: 'people you block', run: () => this.showBlocked() },
        { key: 'o', label: 'log out', run: () => this.logOut() },
        { key: 'd', label: 'delete the account', run: () => this.showDeletion() },
      ]),
    );
  }

  async logOut(): Promise<void> {
    const { session, logins } = this.parts;
    await this.parts.leave(async () => {
      await logOut(session.client);
      await logins.forget(session.saved);
    });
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
      'While you hide what you read, you do not see what others have read. Some groups require it from everybody.';
    this.host.show(
      new ChoicePanel(this.host, 'What others see of you', text, () => [
        choice('o', 'hidePresence', 'that you are online'),
        choice('w', 'hideTyping', 'that you are writing'),
        choice('r', 'hideReading', 'what you have read'),
      ]),
    );
  }

  private async showProfile(): Promise<void> {
    const { session, people, say } = this.parts;
    const { accountId, username } = session.saved;
    const [profile] = await session.client.people.getProfiles([accountId]);
    this.host.show(
      new FormPanel(this.host, {
        title: 'Your name and status',
        text: `Others see and find you by this name, beside @${printable(username)}. Both may stay empty.`,
        fields: [
          { label: 'Name', value: profile?.displayName ?? '' },
          { label: 'Status', value: profile?.status ?? '' },
        ],
        doing: 'Saving it …',
        submit: async ([displayName = '', status = '']) => {
          people.learn([await session.client.people.setProfile({ displayName, status })]);
          this.host.close();
          say(`You are shown as ${printable(people.fullName(username))} now.`);
        },
      }),
    );
  }

  showPassword(): void {
    const { session, say } = this.parts;
    this.host.show(
      new FormPanel(this.host, {
        title: 'Change the password',
        text: 'This logs out all your other devices.',
        fields: [
          { label: 'Old password', secret: true },
          { label: 'New password', secret: true },
          { label: 'Once more', secret: true },
        ],
        doing: 'Changing it …',
        submit: async ([oldPassword = '', newPassword = '', again]) => {
          if (newPassword !== again) throw new Error('The two new passwords differ: nothing was done.');
          await session.client.changePassword({ oldPassword, newPassword });
          this.host.close();
          say('Your password is changed; all your other devices are logged out.');
        },
      }),
    );
  }

  private showDeletion(): void {
    const { session, logins } = this.parts;
    const name = printable(session.saved.username);
    this.host.show(
      new FormPanel(this.host, {
        title: 'Delete the account',
        text: `This deletes the account ${name} for ever, and others can use its name. They keep the messages that you have sent. If you have no password, leave the field empty.`,
        fields: [{ label: 'Password', secret: true }],
        doing: 'Deleting it …',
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
