/** Records about whether urgent messages reach anyone. `page`: a name that is sent only once. */
export type PageRequest =
  /** Its first recipients cannot be reached. */
  | { readonly op: 'page'; readonly page: string; readonly channel: string }
  /** By the workspace's owner, who dismisses nothing. */
  | { readonly op: 'lookAtNotices' }
  /** To a person whose phone works. */
  | { readonly op: 'pagePhone'; readonly page: string }
  | { readonly op: 'lookAtPhone' };

/** What the suite's push service has seen. Times are those of `moment`. */
export type SeenPushes = {
  /** The first accepted push of each page, by its name. */
  readonly pages: Readonly<Record<string, number>>;
  /** The first accepted push that tells the workspace's owner of a page that reached nobody. */
  readonly notice?: number | undefined;
  /** Number of pushes that it has refused. */
  readonly refused: number;
};

export type PageResult = {
  /** Number of pages that reached nobody according to the notices, by channel. */
  readonly unreached?: Readonly<Record<string, number>>;
  /** When the phone first rang, by the page's name. */
  readonly rang?: Readonly<Record<string, number>>;
  /** Only in the last look. */
  readonly seenPushes?: SeenPushes;
};
