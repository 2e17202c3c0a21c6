import type { ReactNode } from 'react';
import { t } from '../i18n/translate.js';
import { useLiveList } from '../session/use-live-list.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { ownStatus } from './use-encryption.js';

/** Says why `useEncryptionStatus` is missing or outdated. Shows `waiting` if nothing has failed. */
export function StatusProblem({ waiting }: { readonly waiting?: ReactNode }) {
  const { problem, list } = useLiveList(ownStatus);
  if (problem === '') return waiting;
  return (
    <Notice look="bad">
      {problem} <Button onClick={() => void list?.load()}>{t('common.tryAgain')}</Button>
    </Notice>
  );
}
