import { useEffect, useMemo, useState } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import {
  InvitationClient,
  type InviteePage,
  type InviteeQuery,
} from '../../../../src/client/mail/invitation-client.js';
import { onReturn } from '../../browser/on-return.js';
import { useSession } from '../../session/session-context.js';
import { readingProblem } from '../../ui/feedback/error-text.js';

/** Milliseconds between refreshes while emails are queued, and otherwise. */
const intervals = { sending: 3_000, idle: 20_000 };
/** Milliseconds to wait for more typing. */
const typingPause = 250;

export function useInvitations(): InvitationClient {
  const open = useSession();
  return useMemo(() => InvitationClient.of(open.session.client), [open]);
}

/** A page of invitees that stays current. The last page remains while another one loads. */
export function useInviteePage({ state, text = '', pageToken = '', pageSize = 25 }: InviteeQuery) {
  const client = useInvitations();
  const [page, setPage] = useState<InviteePage>();
  const [problem, setProblem] = useState('');
  const [round, setRound] = useState(0);
  const refresh = () => setRound((count) => count + 1);
  useEffect(() => onReturn(refresh), []);
  useEffect(() => {
    const stop = new AbortController();
    const load = async () => {
      let delay = intervals.idle;
      try {
        const found = await client.list({ state, text, pageToken, pageSize }, { signal: stop.signal });
        setPage(found);
        setProblem('');
        if (found.counts.queued) delay = intervals.sending;
      } catch (error) {
        if (stop.signal.aborted) return;
        if (!(error instanceof ClientError)) throw error;
        setProblem(readingProblem(error));
      }
      if (!stop.signal.aborted) timer = setTimeout(() => void (document.hidden || load()), delay);
    };
    let timer = setTimeout(() => void load(), text === '' ? 0 : typingPause);
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [client, state, text, pageToken, pageSize, round]);
  return { page, problem, refresh };
}
