import { isBot } from '../../../src/client/display-text/people-text.js';
import type { AdminClient } from '../../../src/client/rpc/admin-client.js';
import type { ManagedAccount, ServiceRole } from '../../../src/client/types.js';
import { runsService } from '../session/service-role.js';
import type { MenuItem } from '../ui/menus/menu.js';
import type { Question } from '../ui/layout/use-confirmation.js';
import { t } from '../i18n/translate.js';

type Change = (admin: AdminClient) => Promise<unknown>;

type Ways = {
  readonly isOwner: boolean;
  /** Whether this is the user's own account. */
  readonly isSelf: boolean;
  readonly change: (action: Change) => void;
  /** Runs the action if the user confirms the question. */
  readonly ask: (question: Question, action: Change) => void;
  readonly askDelete: () => void;
  readonly showLink: () => void;
  readonly save: () => void;
};

const roles: readonly ServiceRole[] = ['owner', 'administrator', 'member', 'guest'];

/** The possible actions on an account. Administrators can act on members and guests, owners on everybody. */
export function itemsFor(account: ManagedAccount, ways: Ways): readonly MenuItem[] {
  const { username, role, state, silenced } = account;
  const { isOwner, isSelf, change, ask, askDelete, showLink, save } = ways;
  if (state === 'deleting' || (runsService(role) && !isOwner)) return [];
  if (state === 'reserved') {
    const question = {
      title: t('admin.freeQuestion', { username }),
      text: t('admin.freeText'),
      yes: t('admin.freeIt'),
    };
    const onSelect = () => ask(question, (admin) => admin.releaseName(username));
    return [{ label: t('admin.free'), opens: true, onSelect }];
  }
  const remove = { label: t('admin.askToDelete'), danger: true, opens: true, onSelect: askDelete };
  const saving = { label: t('admin.saveData'), onSelect: save };
  const enable = { label: t('admin.enable'), onSelect: () => change((admin) => admin.enable(username)) };
  if (state === 'disabled') return isBot(username) ? [enable, remove] : [enable, saving, remove];
  const changes = roles
    .filter((one) => one !== role && (isOwner || one === 'member' || one === 'guest'))
    .map((one) => ({
      label: t(`admin.makeRole.${one}`),
      opens: true,
      onSelect: () =>
        ask(
          {
            title: isSelf ? t(`admin.makeYourself.${one}`) : t(`admin.makeQuestion.${one}`, { username }),
            text: t(`admin.roleMeanings.${one}`),
            yes: t(`admin.makeRoleYes.${one}`),
            harmless: true,
          },
          (admin) => admin.setRole({ username, role: one }),
        ),
    }));
  // Users change their own password, sessions and account in the settings.
  if (isSelf) return changes;
  const removeRole = {
    label: t('admin.removeBotRole'),
    onSelect: () => change((admin) => admin.setRole({ username, role: 'guest' })),
  };
  const forBot = role === 'guest' ? [] : [removeRole];
  return [
    ...(account.suspension ? [enable] : []),
    ...(isBot(username)
      ? forBot
      : [...changes, { label: t('admin.resetLink'), opens: true, onSelect: showLink }]),
    ...(account.secondFactor
      ? [
          {
            label: t('admin.resetFactor'),
            opens: true,
            onSelect: () =>
              ask(
                {
                  title: t('admin.resetFactorQuestion', { username }),
                  text: t('admin.resetFactorText'),
                  yes: t('admin.resetFactorYes'),
                },
                (admin) => admin.resetSecondFactor(username),
              ),
          },
        ]
      : []),
    {
      label: t('admin.logOut'),
      opens: true,
      onSelect: () =>
        ask(
          {
            title: t('admin.logOutQuestion', { username }),
            text: t('admin.logOutText'),
            yes: t('common.logOut'),
          },
          (admin) => admin.endSessions(username),
        ),
    },
    {
      label: silenced ? t('admin.unsilenceAccount') : t('admin.silenceAccount'),
      onSelect: () => change((admin) => admin.silence(username, !silenced)),
    },
    ...(isBot(username) ? [] : [saving]),
    {
      label: t('admin.askToDisable'),
      danger: true,
      opens: true,
      onSelect: () =>
        ask(
          {
            title: t('admin.disableQuestion', { username }),
            text: t('admin.disableText'),
            yes: t('admin.disable'),
          },
          (admin) => admin.disable(username),
        ),
    },
    remove,
  ];
}
