import { useState } from 'react';
import type {
  CreatedIntegration,
  Integration,
} from '../../../../src/client/integrations/integration-client.js';
import type { Time } from '../../../../src/client/types.js';
import { usePhone } from '../../browser/use-media.js';
import { t } from '../../i18n/translate.js';
import { ChannelLink } from '../../maintenance/channel-link.js';
import { formatRoute, readdress } from '../../navigation/route.js';
import { BackLink } from '../../ui/controls/back-link.js';
import { Button } from '../../ui/controls/button.js';
import iconButton from '../../ui/controls/icon-button.module.css';
import { Notice } from '../../ui/feedback/notice.js';
import { BackIcon, HelpIcon, LinkIcon, MoreIcon, PhoneIcon, TrashIcon } from '../../ui/icons/icons.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import type { MenuItem } from '../../ui/menus/menu.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { ConfirmDialog } from '../../ui/layout/confirm-dialog.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { focusOnce } from '../schedules/editor/schedule-editor.js';
import parts from '../schedules/shifts/parts.module.css';
import {
  IntegrationName,
  Refusal,
  SnsConfirmation,
  activityText,
  statusOf,
} from './shared/integration-status.js';
import styles from './shared/integrations.module.css';
import { RulesEditor } from './rules/rules-editor.js';
import { JsonFieldsRow } from './setup/json-fields-row.js';
import { SetupDialog } from './setup/setup-dialog.js';
import { TestAlert } from './setup/test-alert.js';
import { useIntegrationClient } from './shared/use-integration-client.js';

type IntegrationPageProps = {
  readonly integration: Integration;
  readonly now: Time;
  readonly reload: () => Promise<void>;
  readonly onReplaced: (created: CreatedIntegration) => void;
};

type DialogName = 'setup' | 'test' | 'replace' | 'delete';

const listRoute = { page: 'on-call', part: 'integrations' } as const;

export function IntegrationPage({ integration, now, reload, onReplaced }: IntegrationPageProps) {
  const client = useIntegrationClient();
  const [dialog, setDialog] = useState<DialogName>();
  const close = () => setDialog(undefined);
  const { lastRefused } = integration;
  const name = isolated(integration.name);
  const remove = async () => {
    await client.delete(integration);
    await reload();
    readdress(listRoute);
  };
  return (
    <>
      <div className={styles.head}>
        <Heading integration={integration} now={now} onOpen={setDialog} />
        <SnsConfirmation url={integration.snsConfirmationUrl} />
        {lastRefused &&
          (statusOf(integration).refusal ? (
            <Notice look="warn">
              <Refusal request={lastRefused} now={now} />
            </Notice>
          ) : (
            <p className={parts.note}>
              <Refusal request={lastRefused} now={now} />
            </p>
          ))}
        <JsonFieldsRow integration={integration} onSaved={reload} />
      </div>
      <RulesEditor integration={integration} onSaved={reload} />
      {dialog === 'setup' && <SetupDialog integration={integration} onDone={close} onClose={close} />}
      {dialog === 'test' && (
        <Dialog
          title={t('integrations.test.title')}
          description={t('integrations.test.lead')}
          onClose={close}
        >
          <TestAlert integration={integration} />
        </Dialog>
      )}
      {dialog === 'replace' && (
        <ConfirmDialog
          title={t('monitors.replace.question', { name })}
          text={t('integrations.replaceText')}
          confirm={t('monitors.replace.confirm')}
          change={async () => onReplaced(await client.replaceUrl(integration))}
          onClose={close}
        />
      )}
      {dialog === 'delete' && (
        <ConfirmDialog
          title={t('monitors.delete.question', { name })}
          text={t('integrations.deleteText')}
          confirm={t('common.delete')}
          change={remove}
          onClose={close}
        />
      )}
    </>
  );
}

type HeadingProps = Pick<IntegrationPageProps, 'integration' | 'now'> & {
  readonly onOpen: (dialog: DialogName) => void;
};

function Heading({ integration, now, onOpen }: HeadingProps) {
  const isPhone = usePhone();
  const item = (dialog: DialogName, label: string, icon: MenuItem['icon']): MenuItem => ({
    label,
    icon,
    opens: true,
    onSelect: () => onOpen(dialog),
  });
  const items = [
    ...(isPhone ? [item('setup', t('integrations.setup'), <HelpIcon size={18} />)] : []),
    item('test', t('integrations.test.send'), <PhoneIcon size={18} />),
    item('replace', t('monitors.actions.replace'), <LinkIcon size={18} />),
    { ...item('delete', t('monitors.actions.delete'), <TrashIcon size={18} />), danger: true },
  ];
  return (
    <div className={parts.head}>
      <BackLink href={formatRoute(listRoute)} label={t('integrations.all')}>
        <BackIcon />
      </BackLink>
      <div className={parts.titles}>
        <h2 ref={focusOnce} tabIndex={-1} className={parts.title}>
          <IntegrationName integration={integration} />
        </h2>
        <p className={parts.note}>
          <ChannelLink of={integration} /> · {activityText(integration, now)}
        </p>
      </div>
      {!isPhone && <Button onClick={() => onOpen('setup')}>{t('integrations.setup')}</Button>}
      <MenuButton label={t('menus.moreActions')} className={iconButton.button} items={() => items}>
        <MoreIcon />
      </MenuButton>
    </div>
  );
}
