/** What a request says about an alert, or about a group of alerts that are reported together. */
export type Alert = {
  /** The same in all requests about it. */
  readonly subject: string;
  /**
   * Labels that all its alerts have, if `subject` alone may not tell it from others. They become fewer when an alert joins,
   * and more when one ends.
   */
  readonly labels: readonly string[];
  readonly resolved: boolean;
  /** Somebody has acknowledged it in the monitoring tool. This ends its page, and never starts one. */
  readonly acknowledged?: boolean;
  /** The sender rates it below an error, so it is posted without a page. */
  readonly quiet?: boolean;
  /** What looks like a repeat can be another outage: the key is a guess, or the sender does not retry a lost recovery. */
  readonly uncertain?: boolean;
  /** The sender rates it above an error. An alert that becomes critical pages again. */
  readonly critical?: boolean;
  /** Number of alerts that fire. */
  readonly count: number;
  /** Ids of those that fire, if the sender has any. An alert that fires again later has another one. */
  readonly ids: readonly string[];
  /** The same of those that have ended, once all have. */
  readonly ended?: readonly string[];
};

/** A request to a webhook, whatever its form was. */
export type IncomingPost = {
  /** In Holdfast's markup, and short enough for a message. */
  readonly text: string;
  readonly alert?: Alert | undefined;
  /** Its sender or payload shows that a monitoring tool sent it. Without `alert`, it pages as an alert without a key. */
  readonly monitoring?: boolean;
  /** Number of the message in whose thread it belongs; 0: none. */
  readonly thread: number;
};
