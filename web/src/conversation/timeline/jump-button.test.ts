import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { t } from '../../i18n/translate.js';
import { JumpButton } from './jump-button.js';

it('claims no number in a group to which the servers have not counted', () => {
  const shown = (unread: number, inGroup: boolean) =>
    renderToStaticMarkup(JumpButton({ unread, inGroup, onJump: () => undefined }));
  const label = (count: number, text: string, isCapped = false) =>
    `"${t('conversation.newMessages', { count, text, isCapped })}"`;
  expect(shown(99, true)).toContain(label(99, '99'));
  expect(shown(100, true)).toContain(label(100, '99+', true));
  expect(shown(1_234, false)).toContain(label(1_234, '1,234'));
});
