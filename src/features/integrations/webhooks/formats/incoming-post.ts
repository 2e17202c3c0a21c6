import type { AlertEvent } from '../../../paging/alerts/alert-event.js';
import type { AlertFields } from '../../../../model/content/integrations.js';

/** A request to a webhook or an integration, whatever its format was. */
export type IncomingPost = {
  /** The name of its format, for people. */
  readonly format: string;
  /** In Holdfast's markup, and short enough for a message. */
  readonly text: string;
  readonly event?: AlertEvent | undefined;
  /** The alerts that fire, for the rules. Default: one with the text's first line as its title. */
  readonly alerts?: readonly AlertFields[] | undefined;
  /** The same without secrets, if `alerts` may have any. */
  readonly maskedAlerts?: readonly AlertFields[];
  /** Its sender or payload shows that a monitoring tool sent it. Without `event`, it pages as an alert without a key. */
  readonly monitoring?: boolean;
  /** It comments on an alert, or on the integration itself, and never pages. */
  readonly isComment?: boolean;
  /** Unless a rule matches, it pages only on an integration. */
  readonly isMinor?: boolean;
  /** Only for a test alert, which no tool will resolve: milliseconds after which it ends. */
  readonly testDuration?: number;
  /** Number of the message in whose thread it belongs. */
  readonly thread?: number;
  /** The sender's own ID of the request, which its retries repeat. */
  readonly requestId?: string;
  /** `url`: the link that starts the topic's subscription. Empty if the request shows that it is running. */
  readonly sns?: { readonly topic: string; readonly url: string };
};

/** A request to an API that has a key for every alert. */
export type KeyedPost = IncomingPost & { readonly event: AlertEvent };
