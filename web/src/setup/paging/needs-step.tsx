import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { Notice } from '../../ui/feedback/notice.js';
import { LinkedText } from '../../ui/text/linked-text.js';
import type { PagingStepProps } from './paging-step.js';

type NeedsStepProps = Pick<PagingStepProps, 'to'> & {
  readonly step: 'provider' | 'phone' | 'on-call' | 'tool';
};

/** Names an earlier step that was skipped. */
export function NeedsStep({ step, to }: NeedsStepProps) {
  return (
    <Notice look="warn">
      <LinkedText text={t(`pagingSetup.needs.${step}`)} href={formatRoute(to(step))} />
    </Notice>
  );
}
