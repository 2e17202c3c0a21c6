import { useCallback, useState, type SubmitEvent } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import {
  PagingProviderClient,
  isExposed,
  isProviderUrl,
  providerLoginOf,
  trimProviderUrl,
  usualProviderUrls,
  type ProviderName,
  type ProviderSettings,
  type ProviderSetup,
} from '../../../../src/client/integrations/paging-provider-client.js';
import { ManualLink } from '../../contact-methods/manual-link.js';
import { MoreOptions } from '../../groups/more-options.js';
import { t } from '../../i18n/translate.js';
import { useStanding } from '../../session/service-role.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { SelectField } from '../../ui/controls/select-field.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import check from '../../ui/styles/check.module.css';
import form from '../../ui/styles/form.module.css';
import rows from '../../ui/styles/settings-row.module.css';

type ProviderFormProps = {
  readonly provider: ProviderName;
  readonly submitLabel: string;
  /** Also called by the button for a provider that is set up, but can't be changed here. */
  readonly onSaved: () => void;
  /** Adds a button. */
  readonly onCancel?: () => void;
};

type Field = 'url' | 'account' | 'sender' | 'secret';

const offers = ['both', 'sms', 'voice'] as const;
const fieldsByReason: Readonly<Record<string, Field>> = {
  PAGING_URL_INVALID: 'url',
  PAGING_HTTPS_NEEDED: 'url',
  PAGING_SID_INVALID: 'account',
  CONTACT_NUMBER_INVALID: 'sender',
  PAGING_SECRET_NEEDED: 'secret',
  PAGING_LOGIN_INVALID: 'secret',
};

/** Lets an owner set up or change one paging provider. The client asks for a proof of identity if it needs one. */
export function ProviderForm(props: ProviderFormProps) {
  const { provider, submitLabel, onSaved } = props;
  const { client } = useSession().session;
  const role = useStanding()?.role;
  const load = useCallback(
    async (signal: AbortSignal) =>
      (await PagingProviderClient.of(client).list({ signal })).find((one) => one.provider === provider),
    [client, provider],
  );
  const { value: setup, problem } = useLoaded(load);
  if (problem !== '') return <Notice look="bad">{problem}</Notice>;
  if (!setup || role === undefined) return <PaneLoading />;
  if (role === 'owner' && !setup.inFile) return <Fields key={provider} {...props} setup={setup} />;
  return (
    <div className={form.form}>
      <Notice>{t(setup.inFile ? 'paging.inFile' : 'paging.ownersOnly')}</Notice>
      {(setup.inFile || (setup.settings && !setup.secretMissing)) && (
        <div className={form.actions}>
          <Button look="main" onClick={onSaved}>
            {submitLabel}
          </Button>
        </div>
      )}
    </div>
  );
}

function Fields({
  provider,
  submitLabel,
  onSaved,
  onCancel,
  setup,
}: ProviderFormProps & { readonly setup: ProviderSetup }) {
  const { client } = useSession().session;
  const saved = setup.settings;
  const usualUrl = usualProviderUrls[provider];
  const [typed, setTyped] = useState<ProviderSettings & { readonly secret: string }>({
    ...(saved ?? { url: usualUrl, account: '', sender: '', sms: true, voice: true }),
    secret: '',
  });
  const [dropsSecret, setDropsSecret] = useState(false);
  const [refusal, setRefusal] = useState<{ readonly field: Field | undefined; readonly text: string }>();
  const [busy, setBusy] = useState(false);
  const { secret, ...settings } = typed;
  const [url, account] = [trimProviderUrl(typed.url), typed.account.trim()];
  const isNtfy = provider === 'ntfy';
  const keepsSecret =
    setup.hasSecret && !!saved && providerLoginOf(saved) === providerLoginOf({ url, account });
  const isTokenOptional = isNtfy && account === '';
  const canDropSecret = isTokenOptional && keepsSecret && secret === '';

  const edit = (change: Partial<typeof typed>) => {
    setTyped({ ...typed, ...change });
    setRefusal(undefined);
  };
  const fieldOf = (name: Field) => ({
    name,
    value: typed[name],
    problem: refusal?.field === name ? refusal.text : undefined,
    onValue: (text: string) => edit({ [name]: text }),
    autoComplete: 'off',
    autoCapitalize: 'none',
    spellCheck: false,
  });
  const submit = async (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const { elements } = event.currentTarget;
    setBusy(true);
    try {
      const next = secret || (canDropSecret && dropsSecret ? '' : undefined);
      await PagingProviderClient.of(client).set(provider, settings, next);
      onSaved();
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      const field = fieldsByReason[error.reason];
      setRefusal({ field, text: error.message });
      (elements.namedItem(field ?? '') as HTMLElement | null)?.focus();
    } finally {
      setBusy(false);
    }
  };

  const secretName = isNtfy && !isTokenOptional ? 'password' : provider;
  const secretHint = setup.hasSecret
    ? t(keepsSecret ? 'paging.form.secretKept' : 'paging.form.secretDiscarded')
    : t(`paging.form.secretHint.${secretName}`);
  const urlField = { ...fieldOf('url'), inputMode: 'url', dir: 'ltr' } as const;
  return (
    <form className={form.form} onSubmit={(event) => void submit(event)}>
      {setup.secretMissing && <Notice look="warn">{t('paging.secretMissing')}</Notice>}
      {isNtfy && <TextField label={t('paging.form.server')} hint={serverHint(url)} required {...urlField} />}
      {isNtfy && saved && url !== saved.url && <Notice look="warn">{t('paging.form.serverChanged')}</Notice>}
      {provider === 'twilio' && (
        <TextField
          label={t('paging.form.sid')}
          hint={t('paging.form.sidHint')}
          required
          dir="ltr"
          {...fieldOf('account')}
        />
      )}
      <TextField
        label={t(`paging.form.secret.${secretName}`)}
        hint={secretHint}
        type="password"
        required={!isTokenOptional && !keepsSecret}
        {...fieldOf('secret')}
        // Otherwise, browsers fill in the owner's own password, which would go to the provider.
        autoComplete="new-password"
      />
      {provider === 'twilio' && (
        <>
          <TextField
            label={t('paging.form.sender')}
            hint={t('paging.form.senderHint')}
            type="tel"
            required
            dir="ltr"
            {...fieldOf('sender')}
          />
          <SelectField
            label={t('paging.form.offer')}
            hint={t('paging.form.offerHint')}
            value={typed.sms && typed.voice ? 'both' : typed.sms ? 'sms' : 'voice'}
            options={offers.map((offer) => [offer, t(`paging.form.offers.${offer}`)])}
            onValue={(offer) => edit({ sms: offer !== 'voice', voice: offer !== 'sms' })}
          />
        </>
      )}
      <MoreOptions isNeeded={isNtfy ? account !== '' : url !== usualUrl || refusal?.field === 'url'}>
        {isNtfy ? (
          <TextField label={t('common.username')} hint={t('paging.form.userHint')} {...fieldOf('account')} />
        ) : (
          <TextField label={t('paging.form.api')} hint={t('paging.form.apiHint')} {...urlField} />
        )}
        {canDropSecret && (
          <label className={check.check}>
            <input
              type="checkbox"
              checked={dropsSecret}
              onChange={({ target }) => setDropsSecret(target.checked)}
            />
            {t('paging.form.dropSecret')}
          </label>
        )}
      </MoreOptions>
      <p className={rows.note}>
        {provider === 'twilio' && typed.sms && `${t('paging.form.webhook')} `}
        <ManualLink page={`docs/admin/paging.md#${provider}`}>{t('paging.setUp')}</ManualLink>
      </p>
      {refusal && refusal.field === undefined && <Notice look="bad">{refusal.text}</Notice>}
      <div className={form.actions}>
        {onCancel && <Button onClick={onCancel}>{t('common.cancel')}</Button>}
        <Button type="submit" look="main" busy={busy}>
          {submitLabel}
        </Button>
      </div>
    </form>
  );
}

function serverHint(url: string): string {
  if (url === usualProviderUrls.ntfy) return t('paging.form.serverPublic');
  return t(isProviderUrl(url) && isExposed(url) ? 'paging.form.serverExposed' : 'paging.form.serverHint');
}
