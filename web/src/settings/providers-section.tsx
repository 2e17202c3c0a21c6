import { useCallback, useEffect, useState, type SubmitEvent } from 'react';
import { SignInClient, type SignInLink, type SignInWay } from '../../../src/client/login/sign-in-client.js';
import { leaveFor } from '../login/provider-ticket.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import { TextField } from '../ui/controls/text-field.js';
import { shortDate } from '../ui/time/times.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import styles from '../ui/styles/form.module.css';
import { passwordProblem } from '../login/credential-rules.js';
import rows from '../ui/styles/settings-row.module.css';
import { useConfirmation } from '../ui/layout/use-confirmation.js';

type Own = Awaited<ReturnType<SignInClient['links']>> & { readonly providers: readonly SignInWay[] };

/** The organisation's providers with which the account can be used. Nothing if a password is the only way. */
export function ProvidersSection({ onPassword }: { readonly onPassword: (hasPassword: boolean) => void }) {
  const { client } = useSession().session;
  const [calls] = useState(() => SignInClient.of(client));
  const [own, setOwn] = useState<Own>();
  const action = useAction();
  const { ask, dialog } = useConfirmation();
  const read = useCallback(async () => {
    const [links, { providers }] = await Promise.all([calls.links(), calls.ways()]);
    setOwn({ ...links, providers });
    onPassword(links.hasPassword);
  }, [calls]);
  useEffect(() => {
    read().catch(() => undefined);
  }, [read]);
  if (!own) return null;
  const isLocal = own.providers.length === 0 && own.links.length === 0;
  if (isLocal && own.hasPassword) return null;
  const missing = own.providers.filter(({ name }) => own.links.every((link) => link.providerName !== name));
  const add = async (provider: string) => {
    const { ticket, url } = await calls.beginLink(provider, location.origin);
    leaveFor(url, { ticket, adds: true });
  };
  const remove = ({ id, providerName: provider }: SignInLink) =>
    ask(
      {
        title: t('confirm.removeProvider.title', { provider }),
        text: t('confirm.removeProvider.text', { provider }),
        yes: t('outside.remove'),
      },
      () => void action.run(async () => calls.removeLink(id).then(read)),
    );
  return (
    <Section title={t('outside.ways')} lead={isLocal ? t('outside.passkeysOnly') : t('outside.waysLead')}>
      {own.links.map((link) => (
        <div key={link.id} className={rows.row}>
          <div className={rows.text}>
            <p className={rows.name}>{link.providerName}</p>
            <p className={rows.note}>
              {t('outside.asPerson', { label: link.label, date: shortDate(link.createTime) })}
            </p>
          </div>
          <Button
            disabled={action.busy}
            aria-label={t('outside.removeWay', { provider: link.providerName })}
            onClick={() => remove(link)}
          >
            {t('outside.remove')}
          </Button>
        </div>
      ))}
      {missing.map(({ id, name }) => (
        <div key={id}>
          <Button disabled={action.busy} onClick={() => void action.run(async () => add(id))}>
            {t('outside.add', { provider: name })}
          </Button>
        </div>
      ))}
      {action.problem !== '' && <Notice look="bad">{action.problem}</Notice>}
      {!own.hasPassword && own.mayUsePassword && <FirstPassword calls={calls} onSet={read} />}
      {dialog}
    </Section>
  );
}

function FirstPassword({
  calls,
  onSet,
}: {
  readonly calls: SignInClient;
  readonly onSet: () => Promise<void>;
}) {
  const [password, setPassword] = useState('');
  const [problem, setProblem] = useState<string>();
  const action = useAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const found = passwordProblem(password);
    setProblem(found);
    if (found !== undefined) return;
    void action.run(async () => {
      await calls.setFirstPassword(password);
      await onSet();
    });
  };
  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      <TextField
        label={t('common.newPassword')}
        type="password"
        autoComplete="new-password"
        value={password}
        onValue={setPassword}
        problem={problem}
        hint={t('outside.firstPassword')}
      />
      {action.problem !== '' && <Notice look="bad">{action.problem}</Notice>}
      <div>
        <Button type="submit" busy={action.busy} disabled={password === ''}>
          {t('outside.setPassword')}
        </Button>
      </div>
    </form>
  );
}
