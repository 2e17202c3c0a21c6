/** A part of the server with a lifecycle. */
export interface Component {
  /** Claims ports and begins to watch. All components open before the first one starts. */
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

  /** Idempotent. Also waits for a start that the closing makes fail. */
  async close(): Promise<void> {
    await (this.closing ??= this.closeAll());
  }

  private async startAll(): Promise<void> {
    for (const component of this.list) await component.start?.();
  }

  private async closeAll(): Promise<void> {
    for (const component of this.list.toReversed()) await component.close();
    await this.starting?.catch(() => undefined);
  }
}

/** For components that wait for each other when they close. They open and start in order, and close at the same time. */
export function together(...list: readonly Component[]): Component {
  const inOrder = new Components(list);
  return {
    open: async () => inOrder.open(),
    start: async () => inOrder.start(),
    close: async () => {
      await Promise.all(list.map(async (component) => component.close()));
    },
  };
}
