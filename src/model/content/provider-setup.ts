import { isLoopbackHost } from './mail-server.js';
import type { ContactKind } from './urgent-timeline.js';

export const providerNames = ['ntfy', 'pushover', 'twilio'] as const;
export type ProviderName = (typeof providerNames)[number];

/** The kinds of contact methods that each provider can offer. */
export const providerKinds: Readonly<Record<ProviderName, readonly ContactKind[]>> = {
  ntfy: ['ntfy'],
  pushover: ['pushover'],
  twilio: ['sms', 'voice'],
};

/** A paging provider that is stored in the workspace, without its secret. Fields that it doesn't use are empty or false. */
export type ProviderSettings = {
  /** Without a slash at its end. */
  readonly url: string;
  /** Twilio's account SID. For ntfy, a username if the secret is a password instead of a token. */
  readonly account: string;
  /** Twilio's phone number, in E.164 form. */
  readonly sender: string;
  readonly sms: boolean;
  readonly voice: boolean;
};

export type ProviderSetup = {
  readonly provider: ProviderName;
  readonly settings: ProviderSettings | undefined;
  /** The configuration file has this provider, which is used instead. */
  readonly inFile: boolean;
  readonly hasSecret: boolean;
  /** Backups don't include the secret. */
  readonly secretMissing: boolean;
};

/** ntfy's is only a suggestion, because the server can read the pages. */
export const usualProviderUrls = {
  ntfy: 'https://ntfy.sh',
  pushover: 'https://api.pushover.net',
  twilio: 'https://api.twilio.com',
} as const;

export const accountSidPattern = /^AC[\da-f]{32}$/i;
export const senderPattern = /^\+[1-9]\d{4,14}$/;

/** HTTP or HTTPS, without a password or a query. */
export function isProviderUrl(text: string): boolean {
  return /^https?:\/\/[^\s@?#]+$/.test(text) && URL.canParse(text);
}

/** Whether requests to this valid URL cross a network as plain text. */
export function isExposed(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return protocol === 'http:' && !isLoopbackHost(hostname);
}

export function trimProviderUrl(text: string): string {
  return text.trim().replace(/(?<!\/)\/+$/, '');
}

/** A stored secret is only ever sent with the values that it was entered for. */
export function providerLoginOf({ url, account }: Pick<ProviderSettings, 'url' | 'account'>): string {
  return JSON.stringify([url, account]);
}
