/** How the core calls features, which it cannot import. No hook is called before the chat starts. */
export class Hooks<H> {
  private readonly byName = new Map<PropertyKey, unknown[]>();

  add(some: Partial<H>): void {
    for (const [name, hook] of Object.entries(some))
      if (hook) this.byName.set(name, [...(this.byName.get(name) ?? []), hook]);
  }

  /** In the order in which the features were created. */
  all<K extends keyof H>(name: K): readonly NonNullable<H[K]>[] {
    return (this.byName.get(name) ?? []) as NonNullable<H[K]>[];
  }

  /** For a hook that exactly one feature has. */
  one<K extends keyof H>(name: K): NonNullable<H[K]> {
    const [hook, other] = this.all(name);
    if (!hook || other) throw new TypeError(`exactly one feature must have the hook ${String(name)}`);
    return hook;
  }
}
