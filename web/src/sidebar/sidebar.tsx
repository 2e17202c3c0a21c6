import { useState, useSyncExternalStore } from 'react';
import {
  ArchiveUndo,
  DueReminders,
  NoStorageLine,
  NewNodesLine,
  QuietLine,
  RefusedNote,
  SecurityLine,
  UnsentLine,
} from './lazy.js';
import { encryptionInUse } from '../encryption/in-use.js';
import { FilterChips, SearchPanel } from '../search/lazy.js';
import { lazy } from '../ui/lazy/lazy-component.js';
import { findPeople } from '../search/find-people.js';
import type { TypedSearch } from '../search/filters/typed-search.js';
import { CloseIcon, NewMessageIcon, SearchIcon } from '../ui/icons/icons.js';
import { IconButton } from '../ui/controls/icon-button.js';
import { LazyBoundary, NotLoaded } from '../ui/lazy/lazy-boundary.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { forNames, isConverting } from '../ui/input/typing.js';
import { AccountMenu } from './account-menu/account-menu.js';
import { ConnectionLine } from '../connection/connection-line.js';
import { ListArea } from './list/list-area.js';
import { useFreshServiceInfo } from '../session/service-info.js';
import { t } from '../i18n/translate.js';
import { PaletteButton } from './palette-button.js';
import styles from './sidebar.module.css';

const FirstPrompt = lazy(async () => (await import('./onboarding/first-prompt.js')).FirstPrompt);
const RewindNotes = lazy(async () => (await import('./banners/rewind-notes.js')).RewindNotes);
const EncryptionNotes = lazy(async () => (await import('../encryption/encryption-notes.js')).EncryptionNotes);
const NewDeviceNote = lazy(async () => (await import('./banners/new-device-note.js')).NewDeviceNote);

const nothing: TypedSearch = { filters: [], text: '' };

/** The list of conversations, and the search for people, groups and messages. */
export function Sidebar({ onShortcuts }: { readonly onShortcuts: () => void }) {
  const [search, setSearch] = useState(nothing);
  const { filters, text } = search;
  const { name = 'Holdfast' } = useFreshServiceInfo();
  const usesEncryption = useSyncExternalStore(encryptionInUse.subscribe, encryptionInUse.getSnapshot);
  // A click on the empty search field shows everybody. Reaching it with Tab does not, because the user may be
  // on the way to the list.
  const [asked, setAsked] = useState(false);
  // Enter was pressed, and no key since.
  const [entered, setEntered] = useState(false);
  const write = (next: TypedSearch) => {
    setSearch(next);
    setEntered(false);
  };
  const isEmpty = text === '' && filters.length === 0;
  const isSearching = !isEmpty || asked;
  const clear = () => {
    write(nothing);
    setAsked(false);
  };
  return (
    <div
      className={styles.sidebar}
      onBlur={({ currentTarget, relatedTarget }) => {
        if (!currentTarget.contains(relatedTarget)) setAsked(false);
      }}
    >
      <header className={styles.head}>
        <h1 className={styles.title}>
          <a href="#/" title={name} draggable={false}>
            <bdi>{name}</bdi>
          </a>
        </h1>
        <IconButton label={t('list.newOne')} className={styles.new} onClick={findPeople}>
          <NewMessageIcon size={18} />
        </IconButton>
        <AccountMenu onShortcuts={onShortcuts} />
      </header>
      <search className={styles.search}>
        <SearchIcon size={16} />
        {filters.length > 0 && (
          <LazyBoundary>
            <FilterChips filters={filters} onChange={(left) => write({ filters: left, text })} />
          </LazyBoundary>
        )}
        <input
          id="find"
          type="search"
          className={styles.input}
          aria-label={t('list.findAll')}
          placeholder={filters.length > 0 ? undefined : t('list.find')}
          {...forNames}
          maxLength={500}
          value={text}
          onClick={() => setAsked(true)}
          onChange={({ target }) => write({ filters, text: target.value })}
          onKeyDown={(event) => {
            if (isConverting(event.nativeEvent)) return;
            if (event.key === 'Escape') clear();
            if (event.key === 'Enter') {
              // The focus can reach the message field before the browser types the key.
              event.preventDefault();
              setEntered(true);
            }
            const list = document.querySelector<HTMLElement>('[data-side-list] a');
            if (event.key === 'ArrowDown' && list) {
              event.preventDefault();
              list.focus();
            }
          }}
        />
        {isSearching && (
          <IconButton
            label={t('list.stopSearching')}
            className={styles.clear}
            onClick={() => {
              clear();
              document.getElementById('find')?.focus();
            }}
          >
            <CloseIcon size={16} />
          </IconButton>
        )}
        {!isSearching && <PaletteButton />}
      </search>
      <ListArea hidden={isSearching} />
      {isSearching && (
        <LazyBoundary waiting={<PaneLoading />} failed={(retry) => <NotLoaded retry={retry} />}>
          <SearchPanel
            search={search}
            entered={entered}
            onAnswered={() => setEntered(false)}
            onChange={write}
            onChosen={clear}
          />
        </LazyBoundary>
      )}
      <LazyBoundary>
        <ArchiveUndo />
      </LazyBoundary>
      {/* The most urgent first. */}
      <div className={styles.notes}>
        <LazyBoundary>
          <RewindNotes />
        </LazyBoundary>
        <LazyBoundary>{usesEncryption && <EncryptionNotes />}</LazyBoundary>
        <LazyBoundary>
          <NewDeviceNote />
        </LazyBoundary>
        <LazyBoundary>
          <RefusedNote />
          <DueReminders />
        </LazyBoundary>
        <LazyBoundary>
          <UnsentLine />
          <NewNodesLine />
          <SecurityLine />
          <NoStorageLine />
          <QuietLine />
        </LazyBoundary>
        <LazyBoundary>
          <FirstPrompt hidden={isSearching} />
        </LazyBoundary>
      </div>
      <ConnectionLine />
    </div>
  );
}
