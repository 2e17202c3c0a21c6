// Connects the dialogs of incidents with the formatting of messages, which is in a higher layer.
import type { ReactNode } from 'react';
import { FormattedText } from '../conversation/formatting/formatted-text.js';
import { IncidentDialog } from '../incidents/incident-dialog.js';
import type { DialogRequest } from '../incidents/open-dialog.js';

export function OpenIncidentDialog({ request }: { readonly request: DialogRequest }): ReactNode {
  return <IncidentDialog request={request} Markdown={Markdown} />;
}

function Markdown({ text }: { readonly text: string }): ReactNode {
  return (
    <FormattedText text={text} mentions={[]} accountId={undefined} inGroup={false} shownAtFirst={Infinity} />
  );
}
