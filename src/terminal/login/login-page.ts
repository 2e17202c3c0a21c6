import { isStep, type ChatClient, type LoginAttempt, type LoginStep } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';
import { printable } from '../../client/display-text/printable.js';
import { typedUsername } from '../../client/input/typed-username.js';
import { registrationOf, type RegistrationState } from '../../client/login/anonymous-requests.js';
import type { SavedSession } from '../../client/types.js';
import type { Key } from '../input/key-parser.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import { row, type Row } from '../render/row.js';
import { cut, wrap } from '../render/text.js';
import { FieldError, Form, sentence } from '../widgets/form.js';
import type { View } from '../widgets/panel.js';
import { SsoLogin } from './sso-login.js';

const signInHints = {
  open: ' No account yet? Press Ctrl-T to create one.',
  invited: ' No account yet? Press Ctrl-T and enter your invitation link.',
  closed: ' No account yet? Ask an admin to create one for you.',
};

/** The page for logging in and for creating an account. */
export class LoginPage {
  private isNew = false;
  /** Until the server says otherwise. */
  private registration: RegistrationState['registration'] = 'open';
  private readonly outside: SsoLogin;
  /** The password was right, and a code is missing. */
  private step: LoginStep | undefined;
  private readonly forms: Readonly<Record<'known' | 'fresh' | 'invited' | 'code', Form>>;

  constructor(
    private readonly parts: {
      readonly client: ChatClient;
      readonly deviceName: string;
      /** What people type to start this program. */
      readonly program: string;
      readonly redraw: () => void;
      /** Throws if a login could not be saved. */
      readonly requireWritable: (username: string) => Promise<void>;
      readonly onLoggedIn: (saved: SavedSession) => Promise<void>;
    },
    username: string,
    /** Why the person has to log in again. */
    private readonly why: string | undefined,
  ) {
    const { redraw } = parts;
    const name = { label: 'Username' };
    const known = [name, { label: 'Password', secret: true }];
    const fresh = [...known, { label: 'Confirm password', secret: true }];
    this.forms = {
      known: new Form(known, {
        redraw,
        submit: ([user, password]) => this.logIn(user ?? '', password ?? ''),
      }),
      fresh: new Form(fresh, { redraw, submit: (values) => this.signUp(values) }),
      invited: new Form([...fresh, { label: 'Invitation link' }], {
        redraw,
        submit: (values) => this.signUp(values),
      }),
      code: new Form([{ label: 'Code' }], { redraw, submit: ([code = '']) => this.attempt({ code }) }),
    };
    this.outside = new SsoLogin(parts);
    this.forms.known.fill(0, username);
    this.forms.known.goToEmpty();
    this.loadRegistration();
  }

  get hints(): readonly Hint[] {
    if (this.step) {
      return [
        ['Enter', 'continue'],
        ['Esc', 'start over'],
        ['^C', 'quit'],
      ];
    }
    if (this.outside.isOpen) return this.outside.hints;
    const other: Hint = ['^T', this.isNew ? 'sign in instead' : 'create an account'];
    return [['Enter', 'continue'], ['Tab', 'next'], ...(this.hasTabs ? [other] : []), ['^C', 'quit']];
  }

  onKey(key: Key): void {
    const form = this.form();
    if (!this.step && !form.busy && this.outside.onKey(key)) return;
    if (this.step && shortcut(key) === 'escape' && !form.busy) this.step = undefined;
    else if (this.step || shortcut(key) !== 'ctrl+t') form.onKey(key);
    else if (!form.busy && this.hasTabs) {
      this.isNew = !this.isNew;
      const [username = ''] = form.values;
      this.form().fill(0, username);
      this.form().goToEmpty();
      if (this.isNew) this.loadRegistration();
    }
    this.parts.redraw();
  }

  view(columns: number): View {
    if (this.outside.isOpen) return this.outside.view(columns);
    const rows: Row[] = [];
    const title = (text: string, isHere: boolean) => ({ text: ` ${text} `, bold: isHere, inverse: isHere });
    const second = [{ text: '  ' }, title('Create an account', this.isNew), { text: '  ^T', dim: true }];
    rows.push([{ text: ' ' }, title('Sign in', !this.isNew), ...(this.hasTabs ? second : [])]);
    rows.push(row(''));
    if (this.why !== undefined) {
      rows.push(...wrap(this.why, columns - 2).map((line) => row(` ${line}`, { tone: 'bad' })), row(''));
    }
    const doing = this.isNew ? 'Creating your account…' : 'Signing in…';
    const { rows: fields, cursor } = this.form().view(columns, doing);
    const before = rows.length;
    const rules =
      'Usernames can have up to 32 letters, numbers, periods, underscores and hyphens. Passwords need at least 8 characters.';
    const needed = this.registration === 'invited' ? 'You need an invitation. Ask an admin for a link. ' : '';
    const help = this.isNew
      ? wrap(needed + rules, columns - 2).map((line) => row(` ${line}`, { dim: true }))
      : [];
    const servers = wrap(`Server: ${printable(this.parts.client.servers.join(', '))}`, columns - 2);
    const codeHint = this.step?.codes
      ? ' Enter the code from your authenticator app, or a recovery code.'
      : ' Enter one of your recovery codes.';
    const hint = this.step ? codeHint : signInHints[this.registration];
    const offers = this.step ? [] : this.outside.offers.map((line) => row(cut(line, columns)));
    const way = this.isNew ? [] : [...wrap(hint, columns - 2).map((line) => row(line)), ...offers, row('')];
    rows.push(...fields, row(''), ...way, ...help, ...servers.map((line) => row(` ${line}`, { dim: true })));
    return { rows, cursor: cursor && { row: cursor.row + before, column: cursor.column } };
  }

  private form(): Form {
    if (this.step) return this.forms.code;
    if (!this.isNew) return this.forms.known;
    return this.registration === 'invited' ? this.forms.invited : this.forms.fresh;
  }

  private get hasTabs(): boolean {
    return this.isNew || this.registration !== 'closed';
  }

  /** Without a response, the usual form stays, and sending it shows the problem. */
  private loadRegistration(): void {
    registrationOf(this.parts.client, '').then(
      ({ registration }) => {
        const before = this.form();
        if (before.busy) return;
        this.registration = registration;
        if (this.form() !== before) {
          for (const [i, text] of before.values.entries()) this.form().fill(i, text);
          this.form().goToEmpty();
        }
        this.parts.redraw();
      },
      () => undefined,
    );
  }

  private async logIn(username: string, password: string): Promise<void> {
    const name = typedUsername(username);
    await this.explained(async () => {
      await this.parts.requireWritable(name);
      await this.attempt({ username: name, password });
    });
  }

  private async attempt(answer: Omit<LoginAttempt, 'deviceName' | 'client' | 'ticket'>): Promise<void> {
    const { client, deviceName, program, onLoggedIn } = this.parts;
    const { step } = this;
    const outcome = await client.attemptLogIn({
      ...answer,
      ...(step && { ticket: step.ticket }),
      client: 'terminal',
      deviceName,
    });
    if (!isStep(outcome)) await onLoggedIn(outcome.saved);
    else if (outcome.setup) {
      throw new Error(
        `This workspace requires two-factor authentication. To set it up, run: ${program} login ${outcome.username}`,
      );
    } else this.step = outcome;
  }

  private async signUp([username = '', password = '', again, link = '']: readonly string[]): Promise<void> {
    const { client, deviceName, requireWritable, onLoggedIn } = this.parts;
    if (password !== again) throw new FieldError(1, "The passwords don't match.");
    const name = typedUsername(username);
    let created = false;
    const onCreated = () => (created = true);
    await this.explained(async () => {
      await requireWritable(name);
      try {
        const { saved } = await client.signUp(
          { username: name, password, invitation: link.trim(), deviceName, client: 'terminal' },
          { onCreated },
        );
        await onLoggedIn(saved);
      } catch (error) {
        if (!created) throw error;
        const next = 'Your account was created. Press Ctrl-T to sign in.';
        throw new Error(`${sentence(error)} ${next}`, { cause: error });
      }
    });
  }

  /** Adds which field is wrong, or what to do if no server answers. */
  private async explained(action: () => Promise<void>): Promise<void> {
    try {
      await action();
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      if (error.reason.startsWith('USERNAME_')) throw new FieldError(0, sentence(error), { cause: error });
      const isPassword = /^PASSWORD_(MISSING|TOO_SHORT|TOO_LONG)$|^CREDENTIALS_WRONG$/.test(error.reason);
      if (isPassword) throw new FieldError(1, sentence(error), { cause: error });
      if (error.reason !== 'UNREACHABLE') throw error;
      const { program } = this.parts;
      const how = `Start a server with "${program} serve", or connect to another one with "${program} chat --server HOST:PORT".`;
      throw new Error(`${sentence(error)} ${how}`, { cause: error });
    }
  }
}
