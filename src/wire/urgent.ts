// Converts the types of UrgentService, for the server and its clients.
import * as api from '../api/holdfast/v1/urgent_pb.js';
import {
  defaultPolicy,
  type EscalationPolicy,
  type EscalationRules,
  type SharedPolicy,
} from '../model/content/urgent.js';
import { namesOf } from './enum-names.js';

const urgentSenders = namesOf(api.UrgentSendersSchema);

export function decodePolicy(policy: api.EscalationPolicy): EscalationPolicy {
  return {
    senders: urgentSenders.nameOf(policy.senders) ?? defaultPolicy.senders,
    ...(policy.shared !== undefined && { shared: policy.shared }),
    ...decodeRules(policy),
  };
}

/** Its rules have no senders, and can't refer to another shared policy. */
export function encodeSharedPolicy(policy: SharedPolicy) {
  return { ...policy, policy: { ...policy, senders: undefined, shared: undefined } };
}

export function decodeSharedPolicy({
  name,
  owners,
  version,
  mayEdit,
  optedOut,
  policy,
}: api.SharedPolicy): SharedPolicy {
  const rules = policy ? decodeRules(policy) : { repeatSeconds: defaultPolicy.repeatSeconds, steps: [] };
  return { name, owners, version, mayEdit, ...(optedOut.length > 0 && { optedOut }), ...rules };
}

function decodeRules(policy: api.EscalationPolicy): EscalationRules {
  return {
    ...timesOf(policy),
    repeatSeconds: policy.repeatSeconds || defaultPolicy.repeatSeconds,
    steps: policy.steps.map(({ afterSeconds, people, teams, nextIn, teamsWithheld, email, hookId }) => ({
      afterSeconds,
      people,
      teams,
      ...(nextIn.length > 0 && { nextIn }),
      ...(teamsWithheld && { teamsWithheld }),
      email,
      ...(hookId !== '' && { hookId }),
    })),
  };
}

function timesOf({
  repeatSeconds,
  pageAgainSeconds,
  repeats,
  repeatAfterSeconds,
}: Omit<EscalationRules, 'steps'>) {
  return {
    repeatSeconds,
    ...(pageAgainSeconds !== undefined && { pageAgainSeconds }),
    ...(repeats !== undefined && { repeats }),
    ...(repeatAfterSeconds !== undefined && { repeatAfterSeconds }),
  };
}
