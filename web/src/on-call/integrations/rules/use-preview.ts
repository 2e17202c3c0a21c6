import { useCallback, useEffect, useState } from 'react';
import type { ChatClient } from '../../../../../src/client/chat-client.js';
import {
  IntegrationClient,
  type AlertRules,
  type Integration,
  type PreviewedAlert,
} from '../../../../../src/client/integrations/integration-client.js';
import { usePolledData } from '../../../session/use-polled-data.js';

export type Preview = {
  /** Undefined until the first response. */
  readonly alerts: readonly PreviewedAlert[] | undefined;
  /** The alerts show the results of earlier rules. */
  readonly isOutdated: boolean;
  readonly problem: string;
};

/** Milliseconds without typing before the next request. */
const pause = 300;

/** What these rules would have done with recent alerts. `rules` is undefined while they are incomplete. */
export function usePreview(
  { conversationId, id, rules: saved }: Integration,
  rules: AlertRules | undefined,
): Preview {
  // As text, so that equal rules cause no request.
  const wanted = rules && JSON.stringify(rules);
  const [asked, setAsked] = useState(wanted ?? JSON.stringify(saved));
  useEffect(() => {
    if (wanted === undefined) return undefined;
    const timer = setTimeout(() => setAsked(wanted), pause);
    return () => clearTimeout(timer);
  }, [wanted]);
  const read = useCallback(
    async (client: ChatClient) =>
      IntegrationClient.of(client).preview({ conversationId, id }, JSON.parse(asked) as AlertRules),
    [conversationId, id, asked],
  );
  const { value, problem } = usePolledData(read);
  const [last, setLast] = useState(value);
  if (value && value !== last) setLast(value);
  return { alerts: value ?? last, isOutdated: !value || wanted !== asked, problem };
}
