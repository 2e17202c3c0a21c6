import { Metadata, experimental, status, type ChannelOptions } from '@grpc/grpc-js';
import type { AddressBook } from '../../cluster/names/address-book.js';

const scheme = 'holdfast-node';
const bookOption = 'holdfast.address_book';
/** Milliseconds between lookups. grpc-js asks for one after each failed connection. */
const pause = 1_000;

type Book = Pick<AddressBook, 'resolve'>;

/** The target and options of a gRPC channel that finds HOST:PORT through the address book. */
export function throughBook(address: string, book: Book): { target: string; options: ChannelOptions } {
  experimental.registerResolver(scheme, BookResolver);
  return { target: `${scheme}:${address}`, options: { [bookOption]: book } };
}

class BookResolver implements experimental.Resolver {
  /** Set from a request until its response. */
  private timer: NodeJS.Timeout | undefined;
  private next = 0;

  constructor(
    private readonly target: experimental.GrpcUri,
    private readonly listener: experimental.ResolverListener,
    private readonly options: ChannelOptions,
  ) {}

  /** TLS checks this name, and not the address. */
  static getDefaultAuthority({ path }: experimental.GrpcUri): string {
    return path;
  }

  updateResolution(): void {
    this.timer ??= setTimeout(() => void this.resolve(), Math.max(0, this.next - performance.now())).unref();
  }

  /** grpc-js also calls this for an idle channel, and uses the resolver again afterwards. */
  destroy(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  private async resolve(): Promise<void> {
    const { timer } = this;
    const { host = '', port = 0 } = experimental.splitHostPort(this.target.path) ?? {};
    const found = await (this.options[bookOption] as Book).resolve(host).catch(() => undefined);
    if (this.timer !== timer) return;
    this.timer = undefined;
    this.next = performance.now() + pause;
    if (found) {
      const value = found.map((address) => ({ addresses: [{ host: address, port }] }));
      this.listener({ ok: true, value }, {}, null, '');
      return;
    }
    const details = `Name resolution failed for target ${this.target.path}`;
    const error = { code: status.UNAVAILABLE, details, metadata: new Metadata() };
    this.updateResolution();
    this.listener({ ok: false, error }, {}, null, '');
  }
}
