import details from '../ui/styles/details.module.css';
import { t } from '../i18n/translate.js';
import { BotIcon } from '../ui/icons/icons.js';
import styles from './bots.module.css';

/** Leads from a group's details to its bots. */
export function BotsLink({ href }: { readonly href: string }) {
  return (
    <a className={styles.way} href={href}>
      <BotIcon />
      <span className={details.sectionTitle}>{t('bots.title')}</span>
    </a>
  );
}
