import { useEffect, useState } from 'react';
import { ScimClient, type ScimOverview } from '../../../../src/client/rpc/scim-client.js';
import { t } from '../../i18n/translate.js';
import { useServiceRole } from '../../session/service-role.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { Section } from '../../ui/layout/section.js';
import choice from '../../ui/styles/choice.module.css';
import { classes } from '../../ui/styles/classes.js';
import rows from '../../ui/styles/settings-row.module.css';
import { dateAndTime } from '../../ui/time/long-times.js';
import link from '../link-dialog.module.css';
import styles from './scim-section.module.css';
import { useConfirmation } from '../../ui/layout/use-confirmation.js';

/** Where the identity provider sends people and groups, and whether that works. Nothing if the servers are older. */
export function ScimSection() {
  const { session } = useSession();
  const isOwner = useServiceRole() === 'owner';
  const [scim] = useState(() => ScimClient.of(session.client));
  const [status, setStatus] = useState<ScimOverview>();
  const [token, setToken] = useState('');
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  useEffect(() => void scim.status().then(setStatus, () => undefined), [scim]);
  if (!status) return null;
  const { url, tokenTime, requestTime, errorTime, error, users, groups, spared, troubles } = status;
  const change = (work: () => Promise<unknown>) => () =>
    void run(async () => {
      await work();
      setStatus(await scim.status());
    });
  const create = change(async () => setToken((await scim.createToken()).token));
  const replace = () =>
    ask({ title: t('scim.replaceQuestion'), text: t('scim.replaceText'), yes: t('scim.replace') }, create);
  const revoke = () =>
    ask(
      { title: t('scim.revokeQuestion'), text: t('scim.revokeText'), yes: t('scim.revoke') },
      change(async () => scim.revokeToken()),
    );
  return (
    <Section title={t('scim.title')} lead={t('scim.lead')}>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {spared.length > 0 && <Notice look="bad">{t('scim.spared', { names: spared.join(', ') })}</Notice>}
      {troubles.includes('failing') && <Notice look="bad">{t('scim.failing')}</Notice>}
      {troubles.includes('quiet') && <Notice look="warn">{t('scim.quiet')}</Notice>}
      <ul className={classes(rows.list, styles.facts)} aria-label={t('scim.title')}>
        <li className={rows.row}>
          <Fact name={t('scim.url')} value={url} />
          <Button onClick={() => void copyText(url)}>{t('scim.copyUrl')}</Button>
        </li>
        <li className={rows.row}>
          <Fact
            name={t('scim.token')}
            value={tokenTime > 0 ? t('scim.created', { time: dateAndTime(tokenTime) }) : t('scim.noToken')}
          />
          {isOwner && (
            <Button disabled={busy} onClick={tokenTime > 0 ? replace : create}>
              {t(tokenTime > 0 ? 'scim.replace' : 'scim.create')}
            </Button>
          )}
          {isOwner && tokenTime > 0 && (
            <Button disabled={busy} onClick={revoke}>
              {t('scim.revoke')}
            </Button>
          )}
        </li>
        {tokenTime + requestTime > 0 && (
          <li className={rows.row}>
            <Fact
              name={t('scim.lastRequest')}
              value={
                requestTime > 0
                  ? t('scim.counts', { time: dateAndTime(requestTime), users, groups })
                  : t('scim.noRequest')
              }
            />
          </li>
        )}
        {errorTime > 0 && (
          <li className={rows.row}>
            <Fact name={t('scim.lastError')} value={`${dateAndTime(errorTime)} · ${error}`} />
          </li>
        )}
      </ul>
      {dialog}
      {token !== '' && <TokenDialog token={token} onClose={() => setToken('')} />}
    </Section>
  );
}

function Fact({ name, value }: { readonly name: string; readonly value: string }) {
  return (
    <div className={rows.text}>
      <p className={rows.name}>{name}</p>
      <p className={rows.note}>{value}</p>
    </div>
  );
}

function TokenDialog({ token, onClose }: { readonly token: string; readonly onClose: () => void }) {
  return (
    <Dialog title={t('scim.tokenTitle')} description={t('scim.tokenText')} onClose={onClose}>
      <input
        className={link.link}
        aria-label={t('scim.token')}
        readOnly
        value={token}
        onFocus={({ target }) => target.select()}
      />
      <div className={choice.choice}>
        <Button onClick={onClose}>{t('common.done')}</Button>
        <Button look="main" onClick={() => void copyText(token)}>
          {t('scim.copyToken')}
        </Button>
      </div>
    </Dialog>
  );
}
