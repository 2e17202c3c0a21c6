import type { GroupRequest } from '../../commits/groups/group-requests.js';
import type {
  Amend,
  AnswerUrgent,
  Append,
  ClosePoll,
  Edit,
  Pin,
  React,
  Vote,
} from '../../commits/messages/message-operations.js';
import type { Time } from '../../context/types.js';
import type { Writer } from '../../people/usernames.js';

/**
 * Nodes forward operations only to a node with the same version. Raise it when an operation or its result changes:
 * another program would ignore the fields that it does not know.
 */
export const operationsVersion = 9;

type Data<T> = Omit<T, 'resolve' | 'reject'>;

export type SendOperation = Omit<Data<Append>, 'unsentBefore'> & { readonly knownSeq: number | undefined };

export type EditOperation = Data<Edit> | Data<ClosePoll> | Data<Amend> | Data<AnswerUrgent>;

export type ToggleOperation = Data<React> | Data<Vote> | Data<Pin>;

/** A change to a conversation in a form that can go to another node. It and its result must survive JSON. */
export type Operation =
  | SendOperation
  | EditOperation
  | ToggleOperation
  | {
      readonly type: 'delete';
      readonly sender: Writer | undefined;
      readonly seqs: readonly number[];
      /** The entries of `Kept`. */
      readonly kept: readonly (readonly [number, Time])[];
    }
  | { readonly type: 'group'; readonly sender: Writer; readonly request: GroupRequest };
