import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Conversation } from '../../../../src/client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { formatRoute, type ConversationRoute, type Part } from '../../navigation/route.js';
import { scrollTabIntoView } from '../../ui/layout/scroll-tab-into-view.js';
import styles from './detail-tabs.module.css';

export type Tab = Extract<Part, 'details' | 'members' | 'files' | 'bots' | 'settings'>;

/** The tabs that the user has in this conversation's details. */
export function tabsOf({ id, group, headSeq }: Conversation): readonly Tab[] {
  if (!group || isEncryptedDirect(id)) return headSeq > 0 ? ['details', 'files'] : ['details'];
  const common: Tab[] = ['details', 'members', 'files'];
  if (!isEncrypted(id)) common.push('bots');
  return rightsIn(group).moderate && !group.readOnly ? [...common, 'settings'] : common;
}

type DetailTabsProps = {
  readonly tabs: readonly Tab[];
  readonly current: Tab;
  readonly route: ConversationRoute;
};

/** Each tab is a link, so that it has an address. */
export function DetailTabs({ tabs, current, route }: DetailTabsProps) {
  return (
    <nav className={styles.tabs} aria-label={t('details.details')}>
      {tabs.map((tab) => (
        <a
          key={tab}
          ref={tab === current ? scrollTabIntoView : undefined}
          className={styles.tab}
          href={formatRoute({ ...route, part: tab })}
          aria-current={tab === current ? 'page' : undefined}
        >
          {tabName(tab)}
        </a>
      ))}
    </nav>
  );
}

export function tabName(tab: Tab): string {
  return t(`details.${tab === 'details' ? 'about' : tab}`);
}
