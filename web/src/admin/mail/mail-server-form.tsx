import { useState, type SubmitEvent } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import {
  isLoopbackHost,
  loginOf,
  usualMailPorts,
  type MailEncryption,
  type MailServer,
  type OAuth2Secrets,
} from '../../../../src/client/mail/mail-server-client.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { SelectField } from '../../ui/controls/select-field.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import form from '../../ui/styles/form.module.css';
import styles from './mail-setup.module.css';

type MailServerFormProps = {
  readonly saved: MailServer | undefined;
  /** The saved server's password is there, if it needs one. */
  readonly hasPassword: boolean;
  /** Throws ClientError. */
  readonly onSave: (server: MailServer, secret: string | OAuth2Secrets) => Promise<void>;
  readonly onCancel: (() => void) | undefined;
};

type Field =
  | 'host'
  | 'port'
  | 'user'
  | 'password'
  | 'from'
  | 'page'
  | 'tokenUrl'
  | 'clientId'
  | 'scope'
  | keyof OAuth2Secrets;
type Method = 'password' | 'oauth2';
/** A missing value follows the other fields, until the owner enters one. */
type Typed = Partial<Record<Field, string>> & { readonly tls?: MailEncryption; readonly method?: Method };

const encryptions: readonly MailEncryption[] = ['starttls', 'tls', 'none'];
/** Instructions often give the two together, as in localhost:1025. */
const hostAndPort = /^([^:]+):(\d{1,5})\s*$/;
/** Microsoft 365 is turning off passwords for these. Its hosts for relaying have other names, and need no sign-in. */
const microsoftHost = /^(smtp|smtp-legacy|outlook)\.office365\.com\.?$/;
const fieldsByReason: Readonly<Record<string, Field | 'tls'>> = {
  MAIL_HOST_INVALID: 'host',
  MAIL_LOGIN_INVALID: 'user',
  MAIL_PASSWORD_NEEDED: 'password',
  MAIL_TOKEN_URL_INVALID: 'tokenUrl',
  MAIL_CLIENT_SECRET_NEEDED: 'clientSecret',
  MAIL_TLS_NEEDED: 'tls',
  MAIL_SENDER_INVALID: 'from',
  MAIL_LINK_URL_INVALID: 'page',
};

export function MailServerForm({ saved, hasPassword, onSave, onCancel }: MailServerFormProps) {
  const [typed, setTyped] = useState<Typed>(
    saved ? ({ ...saved, port: ownPort(saved), method: methodOf(saved) } as Typed) : {},
  );
  const [refusal, setRefusal] = useState<{ readonly field?: string | undefined; readonly text: string }>();
  const [busy, setBusy] = useState(false);
  const server = serverOf(typed);
  const keepsPassword = hasPassword && !!saved?.user && loginOf(saved) === loginOf(server);
  const method = methodOf(server);
  const isLocalPage = URL.canParse(server.page) && isLoopbackHost(new URL(server.page).hostname);

  const edit = (change: Typed) => {
    setTyped({ ...typed, ...change });
    setRefusal(undefined);
  };
  const problemOf = (field: string) => (refusal?.field === field ? refusal.text : undefined);
  const fieldOf = (name: Field, value: string) => ({
    name,
    value,
    problem: problemOf(name),
    onValue: (text: string) => edit({ [name]: text }),
    autoComplete: 'off',
    autoCapitalize: 'none',
    spellCheck: false,
  });
  const secretOf = (name: 'password' | keyof OAuth2Secrets) => ({
    ...fieldOf(name, typed[name] ?? ''),
    type: 'password',
    // Otherwise, browsers fill in the owner's own password, which would go to the mail server.
    autoComplete: 'new-password',
  });
  const submit = async (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const { elements } = event.currentTarget;
    setBusy(true);
    try {
      const { password = '', clientSecret, refreshToken } = typed;
      await onSave(server, method === 'oauth2' ? { clientSecret, refreshToken } : password);
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      const field = fieldsByReason[error.reason];
      setRefusal({ field, text: error.message });
      (elements.namedItem(field ?? '') as HTMLElement | null)?.focus();
    } finally {
      setBusy(false);
    }
  };

  return (
    <form className={form.form} onSubmit={(event) => void submit(event)}>
      <TextField
        label={t('mailSetup.host')}
        hint={t('mailSetup.hostHint')}
        required
        autoFocus={saved !== undefined}
        {...fieldOf('host', typed.host ?? '')}
      />
      <div className={styles.pair}>
        <TextField
          label={t('mailSetup.port')}
          type="number"
          min={1}
          max={65_535}
          {...fieldOf(
            'port',
            (hostAndPort.test(typed.host ?? '') ? undefined : typed.port) ?? String(server.port),
          )}
          onValue={(port) => edit({ host: server.host, port })}
        />
        <SelectField
          label={t('mailSetup.encryption')}
          value={server.tls}
          options={encryptions.map((tls) => [tls, t('mailSetup.encryptionName', { tls })])}
          onValue={(tls) => edit({ tls })}
          hint={
            server.tls === 'none' && !isLoopbackHost(server.host) ? t('mailSetup.unencrypted') : undefined
          }
          problem={problemOf('tls')}
        />
      </div>
      <RadioGroup
        label={t('mailSetup.method')}
        value={method}
        options={[
          ['password', t('mailSetup.methodPassword')],
          ['oauth2', 'OAuth2'],
        ]}
        onValue={(next) => edit({ method: next })}
        hint={microsoftHost.test(server.host) ? t('mailSetup.microsoft') : undefined}
      />
      {method === 'password' ? (
        <div className={styles.pair}>
          <TextField
            label={t('mailSetup.user')}
            hint={t('mailSetup.userHint')}
            {...fieldOf('user', typed.user ?? '')}
          />
          <TextField
            label={t('mailSetup.password')}
            hint={keepsPassword ? t('mailSetup.passwordKept') : undefined}
            {...secretOf('password')}
          />
        </div>
      ) : (
        <>
          <TextField
            label={t('mailSetup.mailbox')}
            inputMode="email"
            required
            {...fieldOf('user', typed.user ?? '')}
          />
          <div className={styles.pair}>
            <TextField
              label={t('mailSetup.clientId')}
              required
              {...fieldOf('clientId', typed.clientId ?? '')}
            />
            <TextField
              label={t('mailSetup.clientSecret')}
              hint={keepsPassword ? t('mailSetup.secretKept') : undefined}
              {...secretOf('clientSecret')}
            />
          </div>
          <TextField
            label={t('mailSetup.tokenUrl')}
            inputMode="url"
            required
            {...fieldOf('tokenUrl', typed.tokenUrl ?? server.tokenUrl ?? '')}
          />
          <div className={styles.pair}>
            <TextField
              label={t('mailSetup.scope')}
              {...fieldOf('scope', typed.scope ?? server.scope ?? '')}
            />
            <TextField
              label={t('mailSetup.refreshToken')}
              hint={t(keepsPassword ? 'mailSetup.secretKept' : 'mailSetup.refreshTokenHint')}
              {...secretOf('refreshToken')}
            />
          </div>
        </>
      )}
      <TextField
        label={t('mailSetup.from')}
        hint={t('mailSetup.fromHint')}
        required
        {...fieldOf('from', typed.from ?? server.from)}
      />
      <TextField
        label={t('mailSetup.page')}
        hint={isLocalPage ? t('mailSetup.pageLocal') : t('mailSetup.pageHint')}
        inputMode="url"
        required
        {...fieldOf('page', typed.page ?? server.page)}
      />
      {refusal && refusal.field === undefined && <Notice look="bad">{refusal.text}</Notice>}
      <div className={form.actions}>
        {onCancel && <Button onClick={onCancel}>{t('common.cancel')}</Button>}
        <Button type="submit" look="main" busy={busy}>
          {t('common.save')}
        </Button>
      </div>
    </form>
  );
}

/** Undefined for the usual port, which then follows the encryption. */
function ownPort({ port, tls }: MailServer): string | undefined {
  return port === usualMailPorts[tls] ? undefined : String(port);
}

function serverOf(typed: Typed): MailServer {
  const text = (typed.host ?? '').trim().toLowerCase();
  const [, host = text, portInHost] = hostAndPort.exec(text) ?? [];
  const port = Number(portInHost ?? typed.port ?? 0);
  const isLocal = isLoopbackHost(host);
  const tls = typed.tls ?? (port === usualMailPorts.tls ? 'tls' : isLocal ? 'none' : 'starttls');
  const user = (typed.user ?? '').trim();
  const from = typed.from ?? (user.includes('@') ? user : isLocal ? 'holdfast@localhost' : '');
  const server = {
    host,
    port: port || usualMailPorts[tls],
    tls,
    user,
    from,
    page: typed.page ?? location.origin,
  };
  if ((typed.method ?? (microsoftHost.test(host) ? 'oauth2' : 'password')) === 'password') return server;
  const usual = usualOAuth2(host, user);
  const { tokenUrl = usual.tokenUrl, clientId = '', scope = usual.scope } = typed;
  return { ...server, tokenUrl: tokenUrl.trim(), clientId: clientId.trim(), scope: scope.trim() };
}

function methodOf({ tokenUrl }: MailServer): Method {
  return tokenUrl === undefined ? 'password' : 'oauth2';
}

/** Microsoft takes any of a tenant's domains for its ID. */
function usualOAuth2(host: string, mailbox: string): { readonly tokenUrl: string; readonly scope: string } {
  if (!microsoftHost.test(host))
    return { tokenUrl: host === 'smtp.gmail.com' ? 'https://oauth2.googleapis.com/token' : '', scope: '' };
  const [, domain] = /@([\w.-]+)$/.exec(mailbox) ?? [];
  const tokenUrl =
    domain === undefined ? '' : `https://login.microsoftonline.com/${domain}/oauth2/v2.0/token`;
  return { tokenUrl, scope: 'https://outlook.office365.com/.default' };
}
