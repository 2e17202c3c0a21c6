import type { Hint } from '../input/shortcut.js';
import type { Layout } from '../navigation/layout.js';
import type { Navigation } from '../navigation/navigation.js';
import type { Panels } from '../panels/panels.js';

export const listHints: readonly Hint[] = [
  ['Enter', 'open'],
  ['n', 'people'],
  ['g', 'channels'],
  ['t', 'threads'],
  ['s', 'settings'],
  ['^R', 'search'],
  ['d', 'devices'],
  ['c', 'cluster'],
];

/** What the list keys need of the workspace. */
export interface ListWorkspace {
  readonly layout: Layout;
  readonly navigation: Navigation;
  readonly panels: Panels;
}

/** The keys of the list of conversations. */
export class ListKeys {
  constructor(
    private readonly workspace: ListWorkspace,
    private readonly quit: () => void,
  ) {}

  /** False if the key has no meaning here. */
  onKey(name: string): boolean {
    const { navigation, panels, layout } = this.workspace;
    const { rows } = layout;
    const steps: Readonly<Record<string, number>> = {
      up: -1,
      k: -1,
      down: 1,
      j: 1,
      pageup: 3 - rows,
      pagedown: rows - 3,
      home: -1e6,
      end: 1e6,
    };
    const step = steps[name];
    if (step !== undefined) {
      navigation.moveCursor(step);
      return true;
    }
    switch (name) {
      case 'enter':
      case 'right':
        navigation.openChosen();
        return true;
      case 'n':
      case '/':
        panels.showPeople();
        return true;
      case 'g':
        panels.showGroups();
        return true;
      case 's':
      case 'a':
        panels.showAccount();
        return true;
      case 'i':
        panels.showActivity();
        return true;
      case 'm':
        panels.showSaved();
        return true;
      case 'l':
        panels.scheduled.showList();
        return true;
      case 't':
        panels.threads.showFollowed();
        return true;
      case 'x':
        panels.askToMarkAllRead();
        return true;
      case 'u':
        panels.markUnread();
        return true;
      case 'p':
        panels.toggleSection('pinned');
        return true;
      case 'e':
        panels.toggleSection('archive');
        return true;
      case 'd':
        panels.showSessions();
        return true;
      case 'c':
        panels.showCluster();
        return true;
      case '?':
        panels.showHelp();
        return true;
      case 'q':
        this.quit();
        return true;
      case 'escape':
        if (navigation.open && layout.isWide) navigation.focus = 'text';
        return true;
      default:
        return false;
    }
  }
}
