import { useState } from 'react';
import { runsService, useServiceRole } from '../../session/service-role.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { PeopleIcon } from '../../ui/icons/icons.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import styles from './invite-button.module.css';

const InviteDialog = lazy(async () => (await import('./invite-dialog.js')).InviteDialog);

/** Lets owners and administrators invite people from every page. */
export function InviteButton() {
  const [isOpen, setOpen] = useState(false);
  const role = useServiceRole();
  if (!runsService(role)) return null;
  return (
    <div className={styles.line}>
      <Button onClick={() => setOpen(true)}>
        <PeopleIcon size={16} />
        {t('menus.invite')}
      </Button>
      {isOpen && (
        <LazyBoundary>
          <InviteDialog onClose={() => setOpen(false)} />
        </LazyBoundary>
      )}
    </div>
  );
}
