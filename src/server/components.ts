/** A part of the server with a lifecycle. */
export interface Component {
  /** Does what needs no store, such as claiming a port. All components open before the first one starts. */
  open?(): Promise<void> | void;
  /** May wait for the store, and so for a majority of the nodes. */
  start?(): Promise<void> | void;
  /** Also called if the component has not opened or started, or is still starting. */
  close(): Promise<void> | void;
}

/** Opens and starts components in the order of the list, and closes them in reverse. */
export class Components implements Component {
  private starting: Promise<void> | undefined;
  private closing: Promise<void> | undefined;

  constructor(private readonly list: readonly Component[]) {}

  async open(): Promise<void> {
    for (const component of this.list) await component.open?.();
  }

  /** Idempotent. */
  async start(): Promise<void> {
    await (this.starting ??= this.startAll());
  }

  /** Idempotent. Also waits for a pending `start` to settle. Throws the first error, after closing all the rest. */
  async close(): Promise<void> {
    await (this.closing ??= this.closeAll());
  }

  private async startAll(): Promise<void> {
    for (const component of this.list) if (!this.closing) await component.start?.();
  }

  private async closeAll(): Promise<void> {
    const errors: unknown[] = [];
    for (const component of this.list.toReversed()) {
      try {
        await component.close();
      } catch (error) {
        errors.push(error);
      }
    }
    await this.starting?.catch(() => undefined);
    if (errors.length > 0) throw errors[0];
  }
}

/** For components that wait for each other when they close. They open and start in order, and close at the same time. */
export function together(...list: readonly Component[]): Component {
  const inOrder = new Components(list);
  return {
    open: async () => inOrder.open(),
    start: async () => inOrder.start(),
    close: async () => {
      const closing = list.map(async (component) => component.close());
      await Promise.allSettled(closing);
      await Promise.all(closing);
    },
  };
}
