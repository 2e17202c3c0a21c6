import type { Page, PageRequest } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { makeToken, readToken } from './checked-token.js';
import { PageBuilder } from './page-builder.js';

/** A part of a position: a username, a handle or an id as text, or a number from 0. */
type Part = 'text' | 'number';
type PositionOf<Shape extends readonly Part[]> = {
  readonly [K in keyof Shape]: Shape[K] extends 'text' ? string : number;
};

const defaultPageSize = 50;
export const maxPageSize = 200;

export function pageSizeOf({ pageSize }: Pick<PageRequest, 'pageSize'>): number {
  return Math.min(pageSize === 0 ? defaultPageSize : pageSize, maxPageSize);
}

/**
 * Handles the page size and the page tokens of a list. `query`: name and arguments of the method without the
 * page size. A token is only valid for the same query.
 */
export class Pagination<const Shape extends readonly Part[] = readonly Part[]> {
  readonly size: number;
  /** The position that was passed to `tokenAt`; undefined for the first page. */
  readonly position: PositionOf<Shape> | undefined;

  /** Throws PAGE_SIZE_NEGATIVE, PAGE_TOKEN_INVALID or PAGE_TOKEN_MISMATCH. */
  constructor(
    private readonly query: readonly (string | number)[],
    request: PageRequest,
    /** The types of the parts of a position. */
    shape: Shape,
  ) {
    if (request.pageSize < 0) throw new ChatError('PAGE_SIZE_NEGATIVE');
    this.size = pageSizeOf(request);
    if (request.pageToken === '') return;
    const values = readToken('page', request.pageToken);
    if (values?.length !== 2) throw new ChatError('PAGE_TOKEN_INVALID');
    const [owner, position] = values;
    if (owner !== this.owner()) throw new ChatError('PAGE_TOKEN_MISMATCH');
    // Page tokens can be forged: validate them like any other input.
    if (!isPosition(position, shape)) throw new ChatError('PAGE_TOKEN_INVALID');
    this.position = position;
  }

  tokenAt(position: PositionOf<Shape>): string {
    return makeToken('page', [this.owner(), position]);
  }

  /** For a list whose items can be large. */
  begin<T>(): PageBuilder<T> {
    return new PageBuilder(this.size);
  }

  /** The page with its token. `positionOf`: where the next page continues after an item. */
  finish<T>({ items, isFull }: PageBuilder<T>, positionOf: (item: T) => PositionOf<Shape>): Page<T> {
    const last = isFull ? items.at(-1) : undefined;
    return { items, nextPageToken: last === undefined ? '' : this.tokenAt(positionOf(last)) };
  }

  /**
   * The page of a list whose rows are known. `rows`: all after the position, or more than `size`. `show` returns an item
   * for each row, or undefined to leave it out.
   */
  async page<Row, T>(
    rows: readonly Row[],
    positionOf: (row: Row) => PositionOf<Shape>,
    show: (some: readonly Row[]) => Promise<readonly (T | undefined)[]> | readonly (T | undefined)[],
  ): Promise<Page<T>> {
    const page = this.begin<T | undefined>();
    await page.fill(rows.slice(0, this.size), async (some) => show(some));
    const last = page.items.length < rows.length ? rows[page.items.length - 1] : undefined;
    return {
      items: page.items.filter((item) => item !== undefined),
      nextPageToken: last === undefined ? '' : this.tokenAt(positionOf(last)),
    };
  }

  private owner(): string {
    return makeToken('query', this.query).slice(0, 16);
  }
}

function isPosition<Shape extends readonly Part[]>(value: unknown, shape: Shape): value is PositionOf<Shape> {
  if (!Array.isArray(value) || value.length !== shape.length) return false;
  return shape.every((part, i) => {
    const one: unknown = value[i];
    if (part === 'number') return Number.isSafeInteger(one) && (one as number) >= 0;
    return typeof one === 'string' && /^[A-Za-z0-9._-]{0,32}(?:\[bot\])?$/.test(one);
  });
}
