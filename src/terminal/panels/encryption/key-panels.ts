import {
  deviceStateTexts,
  encryptionAdvice,
  keylessResetText,
  resetEffect,
} from '../../../client-node/encryption-text.js';
import { encryptionOf } from '../../../client-node/node-encryption.js';
import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import type { Encryption, EncryptionStatus } from '../../../client/encryption/encryption.js';
import { SecurityClient } from '../../../client/rpc/security-client.js';
import type { Session } from '../../../client/types.js';
import { dateAndTime } from '../../render/dates.js';
import type { Look } from '../../render/row.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { FormPanel } from '../../widgets/form-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { showApproval } from './approval-panel.js';

const introduction =
  "Only the members of an encrypted conversation can read its messages and files. Admins and servers can't, but they still see who writes to whom, and when.";

/** The panels about the user's own encryption keys. */
export class KeyPanels {
  constructor(
    private readonly host: PanelOpener,
    private readonly client: ChatClient,
    private readonly say: (text: string, tone?: Look['tone']) => void,
  ) {}

  async show(): Promise<void> {
    const { host, client } = this;
    const encryption = await encryptionOf(client);
    const [status, sessions] = await Promise.all([encryption.status(), client.listSessions()]);
    const { state, isAllowed } = status;
    const devices = sessions.map((one) => `${nameOf(one)}: ${keysOf(one, status)}`);
    const about = state === 'new' ? [introduction] : devices;
    const reset = keylessResetText(status, dateAndTime);
    if (reset !== '') about.unshift(reset, '');
    if (status.lacksRecoveryKey) about.unshift(encryptionAdvice.unseenKey, '');
    if (!isAllowed)
      about.push("Your workspace's admins don't allow new setups or new encrypted conversations.");
    const setUp = {
      key: 's',
      label: 'set up encryption',
      run: async () => this.showKey(async () => encryption.setUp()),
    };
    const choices = state !== 'new' ? this.choices(encryption, status, sessions) : isAllowed ? [setUp] : [];
    host.show(
      new ChoicePanel(host, 'Encryption', [deviceStateTexts[state], '', ...about].join('\n'), choices),
    );
  }

  private choices(
    encryption: Encryption,
    { state, devices }: EncryptionStatus,
    sessions: readonly Session[],
  ): Choice[] {
    const { host, say } = this;
    const others = sessions.filter(({ current }) => !current);
    const effect = `${resetEffect(state === 'locked')}.`;
    const stolen = (session: Session, i: number): Choice => ({
      key: i < 9 ? String(i + 1) : ' ',
      label: nameOf(session),
      run: () =>
        this.ask(
          'Report this device as stolen?',
          `This signs out ${nameOf(session)}. ${effect} Change your password afterward.`,
          async () => encryption.reportStolen(session.id),
        ),
    });
    const replacing: Choice[] = [
      ...(others.length > 0
        ? [
            {
              key: 't',
              label: 'report a stolen device',
              run: () => host.show(new ChoicePanel(host, 'Which device was stolen?', '', others.map(stolen))),
            },
          ]
        : []),
      {
        key: 'z',
        label: 'reset encryption',
        run: () => this.ask('Reset encryption?', effect, async () => encryption.reset()),
      },
    ];
    if (state !== 'ready') {
      const request = () =>
        void showApproval(host, say, {
          title: 'Approve this device',
          waiting:
            'Waiting for your other device. Open Holdfast on a device that has your keys, and approve this one there.',
          done: deviceStateTexts.ready,
          run: async (compare, signal) => encryption.requestApproval(compare, { signal }),
        });
      return [
        { key: 'a', label: 'ask another device for approval', run: request },
        { key: 'r', label: 'enter your recovery key', run: () => this.showRecovery(encryption) },
        ...replacing,
      ];
    }
    const approvals = others.flatMap((session) => {
      const device = devices.find(({ sessionId, requestTime }) => sessionId === session.id && requestTime);
      if (!device) return [];
      const run = () =>
        void showApproval(host, say, {
          title: `Approve ${nameOf(session)}`,
          waiting: 'Waiting for the new device. It will be able to read all your encrypted messages.',
          done: `Approved ${nameOf(session)}.`,
          run: async (compare, signal) => encryption.approve(device.deviceId, compare, { signal }),
        });
      return { label: `approve ${nameOf(session)}`, run };
    });
    const renew = () =>
      this.ask(
        'Create a new recovery key?',
        'Your current one will stop working. If someone else may have seen it, reset encryption instead.',
        async () => encryption.replaceRecoveryKey(),
      );
    return [
      ...approvals.map((one, i) => ({ ...one, key: i === 0 ? 'a' : ' ' })),
      { key: 'n', label: 'new recovery key', run: renew },
      ...replacing,
    ];
  }

  private showRecovery(encryption: Encryption): void {
    this.host.show(
      new FormPanel(this.host, {
        title: 'Enter your recovery key',
        text: 'You saved this key when you set up encryption.',
        fields: [{ label: 'Recovery key', secret: true }],
        doing: 'Checking…',
        submit: async ([key = '']) => {
          await encryption.recover(key);
          this.host.close();
          this.say(deviceStateTexts.ready, 'good');
        },
      }),
    );
  }

  private ask(title: string, text: string, change: () => Promise<string>): void {
    const { host } = this;
    host.show(
      new ChoicePanel(host, title, text, [
        { key: 'n', label: 'cancel', run: () => host.back() },
        { key: 'y', label: 'yes, continue', run: async () => this.showKey(change) },
      ]),
    );
  }

  /** Makes a change that returns a new recovery key, and shows the key. */
  private async showKey(change: () => Promise<string>): Promise<void> {
    const { host } = this;
    try {
      const text = `${await change()}\n\n${encryptionAdvice.recoveryKey}`;
      host.close();
      host.show(
        new ChoicePanel(host, 'Your recovery key', text, [
          { key: 's', label: "I've saved it", run: () => host.close() },
        ]),
      );
    } catch (error) {
      if (!(error instanceof ClientError) || error.reason !== 'PROOF_NEEDED') throw error;
      const security = SecurityClient.of(this.client);
      const { password, loginOnly } = await security.startProof('');
      if (loginOnly) throw error;
      host.show(
        new FormPanel(host, {
          title: "Confirm it's you",
          text: 'Your keys have not been replaced yet.',
          fields: [{ label: password ? 'Password' : 'Two-factor code', secret: true }],
          doing: 'Checking…',
          submit: async ([text = '']) => {
            await security.prove(password ? { password: text } : { code: text });
            await this.showKey(change);
          },
        }),
      );
    }
  }
}

function nameOf({ deviceName, current, address = '' }: Session): string {
  const note = current ? 'this device' : address;
  return printable(note === '' ? deviceName : `${deviceName} (${note})`);
}

function keysOf({ id }: Session, { devices }: EncryptionStatus): string {
  const device = devices.find(({ sessionId }) => sessionId === id);
  return device?.isApproved ? 'has your keys' : device?.requestTime ? 'waiting for approval' : 'no keys';
}
