import { createHmac } from 'node:crypto';

/** As `SettingDigests` in node.proto. */
export type SettingDigests = { readonly keyId: string; readonly digests: Record<string, string> };

export type DifferingSetting = { readonly key: string; readonly nodeIds: string[] };

/** Compares this node's settings with those of the others, by digests that only nodes can compute. */
export class SettingsComparison {
  private cached: { readonly secret: string; readonly own: SettingDigests } | undefined;
  /** By node id. `differing`: the node's digests where they are not this node's. */
  private readonly others = new Map<
    string,
    { readonly known: ReadonlySet<string>; readonly differing: ReadonlyMap<string, string> }
  >();

  /** `secret`: one that the nodes share and never send; undefined until it is known. */
  constructor(
    private readonly settings: Readonly<Record<string, unknown>>,
    private readonly secret: () => string | undefined,
  ) {}

  get own(): SettingDigests | undefined {
    const secret = this.secret();
    if (secret === undefined) return undefined;
    if (this.cached?.secret !== secret) {
      const digest = (key: string): string =>
        createHmac('sha256', secret)
          .update(`holdfast setting\0${key}\0${canonical(this.settings[key])}`)
          .digest('base64url')
          .slice(0, 16);
      const digests = Object.fromEntries(Object.keys(this.settings).map((key) => [key, digest(key)]));
      this.cached = { secret, own: { keyId: digest(''), digests } };
    }
    return this.cached.own;
  }

  /** Takes what another node has sent. It sends nothing until it knows the secret. */
  note(nodeId: string, theirs: SettingDigests | undefined): void {
    const { own } = this;
    if (!theirs) this.others.delete(nodeId);
    // While the secret is rotated, the last result stands.
    if (!theirs || theirs.keyId !== own?.keyId) return;
    const common = Object.entries(theirs.digests).filter(([key]) => Object.hasOwn(own.digests, key));
    const differing = new Map(common.filter(([key, digest]) => digest !== own.digests[key]));
    this.others.set(nodeId, { known: new Set(common.map(([key]) => key)), differing });
  }

  /** Which of these nodes have sent their settings. */
  compared(nodeIds: Iterable<string>): string[] {
    return [...nodeIds].filter((id) => this.others.has(id)).sort();
  }

  /** Leaves out the settings in which this node has the most common value, so that only the odd node warns. */
  differences(nodeIds: Iterable<string>): DifferingSetting[] {
    const compared = this.compared(nodeIds);
    if (compared.every((id) => this.others.get(id)?.differing.size === 0)) return [];
    return Object.keys(this.settings).flatMap((key) => {
      const valueOf = (id: string): string | undefined => this.others.get(id)?.differing.get(key);
      const knowing = compared.filter((id) => this.others.get(id)?.known.has(key));
      const differing = knowing.filter((id) => valueOf(id) !== undefined);
      const agreeing = 1 + knowing.length - differing.length;
      const isOdd = differing.some(
        (id) => differing.filter((one) => valueOf(one) === valueOf(id)).length >= agreeing,
      );
      return isOdd ? [{ key, nodeIds: differing }] : [];
    });
  }
}

/** The same text whatever the order of keys and list items is. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).sort().join()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  const entries = Object.entries(value).filter(([, one]) => one !== undefined);
  return `{${entries
    .map(([key, one]) => `${JSON.stringify(key)}:${canonical(one)}`)
    .sort()
    .join()}}`;
}
