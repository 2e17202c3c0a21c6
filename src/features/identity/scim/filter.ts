import { filter as compile, parse, type Filter } from 'scim2-parse-filter';
import { scimLimits } from './limits.js';
import { isObject, type Attributes, type Lookup } from './resources.js';
import { resolvePath, type ResourceType } from './schemas.js';
import { ScimError } from './scim-error.js';

/** Ids are compared exactly, and everything else without regard to case. */
const exact = /^(id|externalId|members)(\.|$)/;

/** A parsed filter, with the proper names of its attributes. */
export class ResourceFilter {
  readonly tree: Filter;
  private readonly test: (value: unknown) => boolean;

  /** `within`: the filter is about the values of this attribute, as in a PATCH path. Throws ScimError. */
  constructor(
    private readonly type: ResourceType,
    text: string,
    private readonly within = '',
  ) {
    if (text.length > scimLimits.filterLength)
      throw new ScimError('invalidFilter', `A filter can have up to ${scimLimits.filterLength} characters.`);
    // The library misreads backslashes in strings, and takes exponential time on line breaks in them. It gets numbers.
    const strings: string[] = [];
    const skeleton = text.replace(/"(?:[^"\\]|\\.)*"/g, (literal) => `"${strings.push(literal) - 1}"`);
    if (depthOf(skeleton) > scimLimits.filterDepth)
      throw new ScimError('invalidFilter', `A filter can nest up to ${scimLimits.filterDepth} brackets.`);
    try {
      this.tree = this.restore(parse(skeleton.replace(/\s/g, ' ')), within, strings);
    } catch {
      throw new ScimError(
        'invalidFilter',
        'The filter isn\'t valid. An example is: userName eq "ann@example.org"',
      );
    }
    this.test = compile(foldFilter(this.tree, within));
  }

  /** The number of comparisons. */
  get size(): number {
    return sizeOf(this.tree);
  }

  matches(value: Attributes): boolean {
    return this.test(foldValue(value, this.within));
  }

  /** Every match has one of these values. Undefined: the indexed paths don't narrow this filter. */
  lookups(indexed: readonly string[], node = this.tree, parent = ''): readonly Lookup[] | undefined {
    if (node.op === '[]') return this.lookups(indexed, node.valFilter, node.attrPath);
    if (node.op === 'and' || node.op === 'or') {
      const parts = node.filters.map((one) => this.lookups(indexed, one, parent));
      if (node.op === 'and') return parts.find(Boolean);
      return parts.includes(undefined) ? undefined : parts.flatMap((one) => one ?? []);
    }
    if (node.op !== 'eq' || typeof node.compValue !== 'string') return undefined;
    const path = join(parent, node.attrPath);
    return indexed.includes(path) ? [[path, node.compValue]] : undefined;
  }

  private restore(node: Filter, parent: string, strings: readonly string[]): Filter {
    // The library also accepts `a pr not b pr`, and fails when it evaluates that.
    if ('filters' in node && !['and', 'or'].includes(node.op)) throw new SyntaxError('unknown operator');
    if ('filters' in node)
      return { ...node, filters: node.filters.map((one) => this.restore(one, parent, strings)) };
    if (node.op === 'not') return { ...node, filter: this.restore(node.filter, parent, strings) };
    const chain = resolvePath(this.type, join(parent, node.attrPath));
    const names = chain?.map(({ name }) => name) ?? [node.attrPath.replace(/^id$/i, 'id')];
    // `members eq "…"` means `members.value`.
    if ('compValue' in node && chain?.at(-1)?.subAttributes) names.push('value');
    const [first = '', ...rest] = parent === '' || !chain ? names : names.slice(-1);
    const attrPath =
      rest.length === 0 ? first : `${first}${first.includes(':') ? ':' : '.'}${rest.join('.')}`;
    if (node.op === '[]')
      return { ...node, attrPath, valFilter: this.restore(node.valFilter, attrPath, strings) };
    if (!('compValue' in node) || typeof node.compValue !== 'string') return { ...node, attrPath };
    const value = JSON.parse(strings[Number(node.compValue)] ?? '') as string;
    // Entra writes `primary eq "True"`.
    const isFlag = chain?.at(-1)?.type === 'boolean';
    return { ...node, attrPath, compValue: isFlag ? value.toLowerCase() === 'true' : value };
  }
}

function join(parent: string, name: string): string {
  return parent === '' ? name : `${parent}.${name}`;
}

function sizeOf(node: Filter): number {
  if ('filters' in node) return node.filters.reduce((sum, one) => sum + sizeOf(one), 0);
  if (node.op === 'not') return 1 + sizeOf(node.filter);
  return node.op === '[]' ? sizeOf(node.valFilter) : 1;
}

function depthOf(text: string): number {
  let [depth, deepest] = [0, 0];
  for (const character of text) {
    if ('(['.includes(character)) deepest = Math.max(deepest, (depth += 1));
    else if (')]'.includes(character)) depth -= 1;
  }
  return deepest;
}

function foldFilter(node: Filter, parent: string): Filter {
  if ('filters' in node) return { ...node, filters: node.filters.map((one) => foldFilter(one, parent)) };
  if (node.op === 'not') return { ...node, filter: foldFilter(node.filter, parent) };
  if (node.op === '[]') return { ...node, valFilter: foldFilter(node.valFilter, node.attrPath) };
  if (!('compValue' in node) || typeof node.compValue !== 'string') return node;
  return exact.test(join(parent, node.attrPath))
    ? node
    : { ...node, compValue: node.compValue.toLowerCase() };
}

function foldValue(value: unknown, path: string): unknown {
  if (exact.test(path)) return value;
  if (Array.isArray(value)) return value.map((one) => foldValue(one, path));
  if (!isObject(value)) return typeof value === 'string' ? value.toLowerCase() : value;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, foldValue(one, join(path, key))]),
  );
}
