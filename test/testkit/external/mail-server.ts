import { createServer, type AddressInfo, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import type { SmtpSettings } from '../../../src/adapters/smtp/smtp-settings.js';

export type ReceivedLetter = {
  readonly to: string;
  /** By names in small letters. */
  readonly headers: Readonly<Record<string, string>>;
  readonly text: string;
};

/** What the server does in the next conversations instead of accepting the letter. */
export type MailTrouble =
  /** Answers a command like this. */
  | { readonly at: 'greeting' | 'mail' | 'rcpt' | 'data' | 'end'; readonly answer: string }
  /** Closes the connection, or says nothing any more, when it should answer. */
  | { readonly at: 'greeting' | 'mail' | 'rcpt' | 'data' | 'end'; readonly closes: boolean };

const loginRefusal = '535 5.7.3 Authentication unsuccessful\r\n';

/** A mail server on this machine, which keeps the letters for the test. It ends with the test. */
export class MailServer {
  readonly letters: ReceivedLetter[] = [];
  /** The ids of all letters that were transferred completely, accepted or not. */
  readonly ids: string[] = [];
  connections = 0;
  /** The last login, as SASL has it: 0, the user, 0, the password. */
  login = '';
  /** What the last client has called itself. */
  client = '';
  trouble: MailTrouble | undefined;
  /** Takes only this token. `challenges`: it refuses others as Gmail does, or else at once as Exchange Online does. */
  oauth2: { readonly accepts: string; readonly challenges: boolean } | undefined;
  /** The highest number of connections that had not finished their email at the same time. */
  maxConcurrent = 0;
  /** As at Exchange Online. */
  connectionLimit = 3;
  private readonly submitting = new Set<Socket>();
  private readonly sockets = new Set<Socket>();
  readonly server = createServer((socket) => {
    this.connections += 1;
    this.sockets.add(socket);
    socket.on('close', () => this.sockets.delete(socket)).on('error', () => undefined);
    this.maxConcurrent = Math.max(this.maxConcurrent, this.submitting.add(socket).size);
    socket.on('close', () => this.submitting.delete(socket));
    void this.talk(socket);
  });

  static async start(): Promise<MailServer> {
    const mail = new MailServer();
    await new Promise<void>((resolve) => mail.server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => {
      for (const socket of mail.sockets) socket.destroy();
      mail.server.close();
    });
    return mail;
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  get settings(): SmtpSettings {
    const { port } = this;
    return {
      host: '127.0.0.1',
      port,
      tls: 'none',
      user: undefined,
      password: undefined,
      from: 'chat@example.org',
    };
  }

  /** Nobody is connected. */
  get isQuiet(): boolean {
    return this.sockets.size === 0;
  }

  async received(count: number): Promise<readonly ReceivedLetter[]> {
    await eventually(`${count} letters have arrived`, () => this.letters.length >= count);
    return this.letters;
  }

  private async talk(socket: Socket): Promise<void> {
    /** Returns whether the conversation goes on. */
    const answer = (at: MailTrouble['at'], usual: string) => {
      const { trouble } = this;
      if (trouble?.at !== at) socket.write(`${usual}\r\n`);
      else if ('answer' in trouble) socket.write(`${trouble.answer}\r\n`);
      else if (trouble.closes) socket.destroy();
      return trouble?.at !== at;
    };
    const isBusy = this.submitting.size > this.connectionLimit;
    answer('greeting', '220 mail.test ESMTP');
    let to = '';
    let lines: string[] | undefined;
    for await (const line of createInterface({ input: socket, crlfDelay: Infinity })) {
      if (lines && line !== '.') {
        lines.push(line.replace(/^\.\./, '.'));
      } else if (lines) {
        const letter = letterOf(to, lines);
        lines = undefined;
        this.submitting.delete(socket);
        this.ids.push(letter.headers['message-id'] ?? '');
        if (answer('end', '250 2.0.0 queued')) this.letters.push(letter);
      } else if (isBusy && /^MAIL/i.test(line)) {
        socket.end('432 4.3.2 Concurrent connections limit exceeded\r\n');
      } else if (/^EHLO/i.test(line)) {
        this.client = line.slice(5);
        socket.write('250-mail.test\r\n250 AUTH PLAIN XOAUTH2\r\n');
      } else if (/^AUTH /i.test(line)) {
        this.login = Buffer.from(line.split(' ')[2] ?? '', 'base64').toString();
        if (!this.oauth2 || this.login.includes(`Bearer ${this.oauth2.accepts}`)) socket.write('235 ok\r\n');
        else socket.write(this.oauth2.challenges ? `334 ${btoa('{"status":"400"}')}\r\n` : loginRefusal);
      } else if (line === '' && socket.writable) {
        // The random bytes of a TLS greeting can have an empty line after the one that ends the conversation.
        socket.write(loginRefusal);
      } else if (/^MAIL/i.test(line)) {
        answer('mail', '250 ok');
      } else if (/^RCPT/i.test(line)) {
        to = /<(.*)>/.exec(line)?.[1] ?? '';
        answer('rcpt', '250 ok');
      } else if (/^DATA/i.test(line)) {
        if (answer('data', '354 go on')) lines = [];
      } else if (socket.writable) {
        socket.end('221 bye\r\n');
      }
    }
  }
}

function letterOf(to: string, lines: readonly string[]): ReceivedLetter {
  const end = lines.indexOf('');
  // Some relays mistreat this header if its value is on the next line.
  const head = lines
    .slice(0, end)
    .join('\n')
    .replace(/(?<!^List-Unsubscribe:)\n\s+/gm, ' ');
  const headers = Object.fromEntries(
    head.split('\n').map((line) => {
      const at = line.indexOf(':');
      return [line.slice(0, at).toLowerCase(), line.slice(at + 1).trim()];
    }),
  );
  const body = lines.slice(end + 1).join('\n');
  const encoding = headers['content-transfer-encoding'];
  const text =
    encoding === 'base64'
      ? Buffer.from(body, 'base64').toString()
      : encoding === 'quoted-printable'
        ? Buffer.from(
            body
              .replace(/=\n/g, '')
              .replace(/=([0-9A-F]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16))),
            'latin1',
          ).toString()
        : body;
  return { to, headers, text };
}
