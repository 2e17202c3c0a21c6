import type { PageRequest } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { makeToken, readToken } from './checked-token.js';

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
export class Paging<const Shape extends readonly Part[] = readonly Part[]> {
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
