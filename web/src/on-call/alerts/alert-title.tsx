import type { ReactNode } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { isBot } from '../../../../src/client/display-text/people-text.js';
import { previewOf } from '../../model/messages/preview.js';
import { usePeople, useSession } from '../../session/session-context.js';
import styles from './alerts.module.css';

/** A tool's alert has its title on the first line. Its labels and links follow in a lighter type. */
export function AlertTitle({ message, id }: { readonly message: Message; readonly id?: string }): ReactNode {
  const { saved } = useSession();
  const { nameOf } = usePeople();
  const [first = '', ...others] = message.text.split('\n');
  const hasTitle = isBot(message.sender) && !first.includes('```') && others.length > 0;
  const shown = (text: string): string => previewOf({ ...message, text }, saved.accountId, nameOf);
  return (
    <>
      <bdi id={id} className={styles.text}>
        {shown(hasTitle ? first : message.text)}
      </bdi>
      {hasTitle && <bdi className={styles.fields}>{shown(others.join('\n'))}</bdi>}
    </>
  );
}
