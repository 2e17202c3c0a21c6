import { useState } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import {
  IntegrationClient,
  type CreatedIntegration,
} from '../../../../src/client/integrations/integration-client.js';
import { LoadProblem } from '../../maintenance/load-problem.js';
import { go } from '../../navigation/route.js';
import { usePolledData } from '../../session/use-polled-data.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { IntegrationList } from './integration-list.js';
import { IntegrationPage } from './integration-page.js';
import { SetupDialog } from './setup/setup-dialog.js';

const read = async (client: ChatClient) => IntegrationClient.of(client).list();

/** The integrations of the channels that the user owns, or the one with this ID. */
export function IntegrationsTab({ id }: { readonly id: string | undefined }) {
  // Not in the page, because a replaced URL changes the ID, and the secret must stay on the screen.
  const [created, setCreated] = useState<CreatedIntegration>();
  // The address keeps the old ID, which then stands for the new one.
  const [replaced, setReplaced] = useState<{ readonly from: string; readonly to: string }>();
  const data = usePolledData(read, created ? 2_000 : 10_000);
  const problem = <LoadProblem data={data} />;
  if (!data.value) return data.problem === '' ? <PaneLoading /> : problem;

  const { value: all, time: now, reload } = data;
  const newest = created && (all.find((one) => one.id === created.integration.id) ?? created.integration);
  const shownId = replaced && replaced.from === id ? replaced.to : id;
  const shown = [newest, ...all].find((one) => one && one.id === shownId);
  const showSecret = (secret: CreatedIntegration) => {
    setCreated(secret);
    if (shown && id !== undefined) setReplaced({ from: id, to: secret.integration.id });
    void reload();
  };
  const finish = () => {
    setCreated(undefined);
    if (!shown) go({ page: 'on-call', part: 'integrations', name: newest?.id });
  };
  return (
    <>
      {problem}
      {shown ? (
        <IntegrationPage
          key={shown.id}
          integration={shown}
          now={now}
          reload={reload}
          onReplaced={showSecret}
        />
      ) : (
        <IntegrationList integrations={all} now={now} onCreated={showSecret} />
      )}
      {newest && (
        <SetupDialog
          integration={newest}
          secret={created}
          onDone={finish}
          onClose={() => setCreated(undefined)}
        />
      )}
    </>
  );
}
