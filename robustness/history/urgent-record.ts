/** Records about urgent messages, which the first acknowledgement ends. `urgent`: a name that is sent only once. */
export type UrgentRequest =
  /** `delays`: milliseconds from the send to each step. */
  | { readonly op: 'sendUrgent'; readonly urgent: string; readonly delays: readonly number[] }
  | { readonly op: 'acknowledge'; readonly urgent: string }
  /** After the faults, and long enough after the last step. */
  | { readonly op: 'lookAtUrgent'; readonly urgent: string };

export type SeenUrgent = {
  readonly isAcknowledged: boolean;
  readonly endedBy: string;
  readonly stepsBegun: number;
};

/** A push to the person whom `step` adds; 0: the send. `attempt`: the id that it carries. */
export type UrgentPush = { readonly step: number; readonly attempt: string; readonly at: number };

export type UrgentResult = { readonly urgency?: SeenUrgent; readonly pushes?: readonly UrgentPush[] };
