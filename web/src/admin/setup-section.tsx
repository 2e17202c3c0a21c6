import { useCallback, useState } from 'react';
import type { ServiceInfo, ServiceSetup } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { setServiceInfo } from '../session/service-info.js';
import { Button } from '../ui/controls/button.js';
import { LayoutPicker } from '../ui/controls/layout-picker.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import { Section } from '../ui/layout/section.js';
import styles from './fields.module.css';
import { GroupChoice, type ChosenGroup } from './group-choice.js';
import { useAdmin } from './use-admin.js';
import { WorkspaceNameField } from './workspace-name-field.js';

/** The service's name, default layout and default groups. */
export function SetupSection() {
  const admin = useAdmin();
  const { value } = useLoaded(useCallback(async (signal: AbortSignal) => admin.setup({ signal }), [admin]));
  return (
    value && (
      <Section title={t('admin.setup.title')}>
        <SetupForm initial={value} />
      </Section>
    )
  );
}

function SetupForm({ initial }: { readonly initial: ServiceSetup }) {
  const admin = useAdmin();
  const [saved, setSaved] = useState(initial);
  // Undefined until edited, so that saving keeps what another administrator has changed meanwhile.
  const [info, setInfo] = useState<Partial<ServiceInfo>>();
  const [groups, setGroups] = useState<readonly ChosenGroup[]>();
  const { busy, problem, run } = useAction();
  const save = async () => {
    const next = await admin.updateSetup({
      name: info?.name?.trim(),
      defaultLayout: info?.defaultLayout,
      defaultGroups: groups?.map(({ id }) => id),
    });
    setServiceInfo(next);
    setSaved(next);
    setInfo((now) => (now === info ? undefined : now));
    setGroups((now) => (now === groups ? undefined : now));
  };
  return (
    <form
      className={styles.fields}
      onSubmit={(event) => {
        event.preventDefault();
        void run(save);
      }}
    >
      <WorkspaceNameField
        value={info?.name ?? saved.name ?? ''}
        onValue={(name) => setInfo({ ...info, name })}
      />
      <LayoutPicker
        label={t('admin.setup.layout')}
        hint={t('admin.setup.ownLayouts')}
        value={info?.defaultLayout ?? saved.defaultLayout}
        onValue={(defaultLayout) => setInfo({ ...info, defaultLayout })}
      />
      <GroupChoice
        label={t('admin.setup.groups')}
        hint={t('admin.setup.groupsHint')}
        value={groups ?? saved.defaultGroups}
        onValue={setGroups}
      />
      {saved.defaultGroups.map(
        ({ id, title, effective }) =>
          !effective && (
            <Notice key={id} look="warn">
              {t('admin.setup.ineffective', { title })}
            </Notice>
          ),
      )}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {saved !== initial && !info && !groups && <Notice look="good">{t('admin.setup.saved')}</Notice>}
      <Button type="submit" busy={busy}>
        {t('common.save')}
      </Button>
    </form>
  );
}
