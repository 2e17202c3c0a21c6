import {
  useEffect,
  useEffectEvent,
  useRef,
  useState,
  type MouseEvent,
  type ReactNode,
  type UIEvent,
} from 'react';
import { Section } from '../ui/layout/section.js';
import { ProfileForm } from './profile-form.js';
import { ContactSection } from '../contact-methods/contact-section.js';
import { EncryptionSection } from '../encryption/encryption-section.js';
import { QuietSection } from '../notifications/quiet-hours/quiet-section.js';
import { useSession } from '../session/session-context.js';
import { scrollTabIntoView } from '../ui/layout/scroll-tab-into-view.js';
import { PageHeader } from '../connection/page-header.js';
import { AppearanceSection } from './appearance-section.js';
import { BlockedSection } from './blocked-section.js';
import { ExportSection } from './export-section.js';
import { DeleteAccountSection } from './delete-account-section.js';
import { DevicesSection } from './devices-section.js';
import { EmailSection } from './email-section.js';
import { KeywordsSection } from './keywords-section.js';
import { NotificationsSection } from './notifications-section.js';
import { OfflineSection } from './offline-section.js';
import { PasswordSection } from './password-section.js';
import { PrivacySection } from './privacy-section.js';
import { SecuritySection } from '../two-factor/security-section.js';
import { ProvidersSection } from './providers-section.js';
import { formatRoute, readdress, type SettingsPart } from '../navigation/route.js';
import { t } from '../i18n/translate.js';
import { settingsSections } from './settings-sections.js';
import styles from './settings-page.module.css';

const linked = settingsSections.filter(({ hasLink }) => hasLink);

/** The settings of the account and of this browser. `part`: the section to begin with. */
export function SettingsPage({ part }: { readonly part?: SettingsPart | undefined }) {
  const { saved } = useSession();
  const [passwords, setPasswords] = useState(0);
  const [hasPassword, setHasPassword] = useState(true);
  const page = useRef<HTMLDivElement>(null);
  const links = linked.filter((one) => one.part !== 'password' || hasPassword);
  const beginningOf = (one: SettingsPart) => page.current?.querySelector<HTMLElement>(`[data-part=${one}]`);
  const showPart = useEffectEvent((one: SettingsPart) => {
    beginningOf(one)?.scrollIntoView();
    // The next Tab continues in the section, also after the palette has led there.
    beginningOf(one)?.focus({ preventScroll: true });
  });
  useEffect(() => {
    if (part) showPart(part);
  }, [part]);
  const { current, onScroll, choose } = usePartInSight(part);
  const jump = (event: MouseEvent, one: SettingsPart) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    // Without a step in the history: the way back leads out of the settings.
    readdress({ page: 'settings', part: one });
    beginningOf(one)?.scrollIntoView();
    choose(one);
    beginningOf(one)?.focus({ preventScroll: true });
  };
  return (
    <div ref={page} className={styles.page}>
      <PageHeader
        title={t('settings.settings')}
        note={t('settings.loggedInAs', { username: saved.username })}
      />
      <div className={styles.scroller} tabIndex={-1} onScroll={onScroll}>
        <nav ref={measureLinks} className={styles.parts} aria-label={t('settings.settings')}>
          {links.map(({ part: one, name }) => (
            <a
              key={one}
              ref={one === current ? scrollTabIntoView : undefined}
              className={styles.part}
              aria-current={one === current ? 'location' : undefined}
              href={formatRoute({ page: 'settings', part: one })}
              onClick={(event) => jump(event, one)}
            >
              {t(name)}
            </a>
          ))}
        </nav>
        <div className={styles.sections}>
          <Beginning of="profile">
            <Section title={t('settings.profile')} lead={t('settings.profileLead')}>
              <ProfileForm />
            </Section>
          </Beginning>
          <Beginning of="appearance">
            <AppearanceSection />
          </Beginning>
          <Beginning of="notifications">
            <NotificationsSection />
          </Beginning>
          <Beginning of="keywords">
            <KeywordsSection />
          </Beginning>
          <Beginning of="quiet">
            <QuietSection />
          </Beginning>
          <Beginning of="email">
            <EmailSection />
          </Beginning>
          <Beginning of="contact">
            <ContactSection />
          </Beginning>
          <Beginning of="privacy">
            <PrivacySection />
          </Beginning>
          <Beginning of="blocked">
            <BlockedSection />
          </Beginning>
          <Beginning of="security">
            <SecuritySection />
          </Beginning>
          <Beginning of="devices">
            {/* A new password ends sessions. */}
            <DevicesSection key={passwords} />
          </Beginning>
          <Beginning of="encryption">
            <EncryptionSection />
          </Beginning>
          <Beginning of="sign-in">
            <ProvidersSection key={String(hasPassword)} onPassword={setHasPassword} />
          </Beginning>
          <Beginning of="password">
            {hasPassword && (
              <PasswordSection
                onChanged={() => setPasswords((count) => count + 1)}
                onRemoved={() => setHasPassword(false)}
              />
            )}
          </Beginning>
          <Beginning of="data">
            <ExportSection />
          </Beginning>
          <Beginning of="offline">
            <OfflineSection />
          </Beginning>
          <Beginning of="delete">
            <DeleteAccountSection hasPassword={hasPassword} />
          </Beginning>
        </div>
      </div>
    </div>
  );
}

/** Tells the scroller how much of it the links cover, so that a section lands right below them. */
function measureLinks(links: HTMLElement): () => void {
  const measure = (): void =>
    links.parentElement?.style.setProperty('--links-height', `${links.offsetHeight}px`);
  const observer = new ResizeObserver(measure);
  measure();
  observer.observe(links);
  return () => observer.disconnect();
}

/** A section to which the links above and addresses lead. */
function Beginning({ of, children }: { readonly of: SettingsPart; readonly children: ReactNode }) {
  return (
    <div data-part={of} tabIndex={-1} className={styles.beginning}>
      {children}
    </div>
  );
}

/** Pixels from the top of the settings within which a section counts as reached. */
const reach = 140;

/** The section of the settings that is being read. The last ones never reach the top: there `asked` decides. */
function usePartInSight(part: SettingsPart | undefined) {
  const upToPart = settingsSections.slice(0, settingsSections.findIndex((one) => one.part === part) + 1);
  const asked = upToPart.findLast(({ hasLink }) => hasLink)?.part;
  const [current, choose] = useState<SettingsPart>(asked ?? 'profile');
  const onScroll = ({ currentTarget: scroller }: UIEvent<HTMLElement>) => {
    const { top } = scroller.getBoundingClientRect();
    const distanceOf = (one: SettingsPart) =>
      (scroller.querySelector(`[data-part=${one}]:not(:empty)`)?.getBoundingClientRect().top ?? Infinity) -
      top;
    const isAtEnd = scroller.scrollTop + scroller.clientHeight >= scroller.scrollHeight - 1;
    if (isAtEnd) choose(asked && distanceOf(asked) > 0 ? asked : 'data');
    else choose(linked.findLast((one) => distanceOf(one.part) < reach)?.part ?? 'profile');
  };
  return { current, onScroll, choose };
}
