import type { Time } from '../../../chat/context/types.js';
import type { AttemptLabel, ContactKind, DeliveryResult } from '../../../model/content/urgent-timeline.js';
import type { PushPayload } from '../../../model/push-payload.js';
import type { LadderRecord } from './tables.js';

/** `pageId` is the source's own, and differs for each opening of an urgent message. */
export type PageName = Pick<LadderRecord, 'source' | 'pageId'>;

export type PageContent =
  | { readonly type: 'drill' }
  | {
      readonly type: 'message';
      /** A tool or a monitor has sent it, and not a person. */
      readonly isAlert: boolean;
      readonly sender: string;
      readonly group: string | undefined;
      readonly said: Pick<PushPayload, 'text' | 'summary'>;
      readonly link: string;
    };

export type OpenPage = {
  /** The people who haven't answered, each with their number in the page's conversation. */
  readonly waiting: ReadonlyMap<string, number>;
  /** These people get nothing, but have the results that they would have had. That keeps a block private. */
  readonly muted: ReadonlySet<string>;
  /** False during the person's quiet hours. */
  readonly mayRing: (accountId: string) => Promise<boolean>;
  readonly content: () => Promise<PageContent>;
};

export type ContactDelivery = AttemptLabel & {
  readonly time: Time;
  readonly sendTime: Time;
  readonly accountId: string;
  readonly recipient: number;
  readonly method: ContactKind;
  readonly result: DeliveryResult;
};

/** Something that pages people: urgent messages, or drills. Any node can call it. */
export interface PageSource {
  /** Undefined once the page has ended. */
  open(pageId: string): Promise<OpenPage | undefined>;
  /** Also called for a page that has ended. False if nothing was waiting for the person. */
  acknowledge(pageId: string, accountId: string): Promise<boolean>;
  record(pageId: string, delivery: ContactDelivery): Promise<void>;
  /** All methods that seemed to reach the person have failed. False: call again soon. */
  onLost?(pageId: string, accountId: string): Promise<boolean>;
}

/** Tokens and reply codes contain it, so that an acknowledgment finds its page after the ladder is gone. */
export function pageKey({ source, pageId }: PageName): string {
  return `${source} ${pageId}`;
}

export function pageNamed(key: string): PageName {
  const at = key.indexOf(' ');
  return { source: key.slice(0, at) as PageName['source'], pageId: key.slice(at + 1) };
}
