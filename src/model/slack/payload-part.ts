/** An object in the JSON of a request or an export. It knows its place, so that errors can name it. Null counts as missing. */
export class PayloadPart {
  private readonly fields: Readonly<Record<string, unknown>>;

  /** `refuse` is called for a value of the wrong type. Unless it throws, the value counts as missing. */
  constructor(
    value: unknown,
    private readonly refuse?: (problem: string) => void,
    private readonly place = '',
  ) {
    const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
    if (!isObject) refuse?.(`${place || 'the payload'} must be a JSON object`);
    this.fields = isObject ? (value as Record<string, unknown>) : {};
  }

  /** The same object, in which nothing is refused. */
  lenient(): PayloadPart {
    return new PayloadPart(this.fields);
  }

  toJSON(): Readonly<Record<string, unknown>> {
    return this.fields;
  }

  /** Sorted, because their order in JSON means nothing. */
  get names(): readonly string[] {
    return Object.keys(this.fields).sort();
  }

  has(name: string): boolean {
    return this.get(name) !== undefined;
  }

  isObject(name: string): boolean {
    return typeof this.get(name) === 'object';
  }

  /** '' if it is missing. Scripts also put numbers where Slack wants text. */
  text(name: string): string {
    const value = this.get(name) ?? '';
    if (typeof value === 'number' || typeof value === 'boolean') return String(value);
    if (typeof value === 'string') return value.replace(/\r\n?/g, '\n').trim();
    this.refuse?.(`${this.placeOf(name)} must be text`);
    return '';
  }

  /** A whole number from 0 on; 0 for anything else. */
  number(name: string): number {
    const value = Math.floor(Number(this.lenient().text(name)));
    return Number.isSafeInteger(value) && value > 0 ? value : 0;
  }

  /** Unlike `text`, with the spaces at its ends. */
  exact(name: string): string {
    const value = this.get(name);
    return typeof value === 'string' ? value.replace(/\r\n?/g, '\n') : this.text(name);
  }

  /** The JSON value as it is, for a field without a fixed form. */
  raw(name: string): unknown {
    return this.get(name);
  }

  /** An empty one if it is missing. */
  part(name: string): PayloadPart {
    return new PayloadPart(this.get(name) ?? {}, this.refuse, this.placeOf(name));
  }

  /** PowerShell writes a list of one as that one alone. */
  parts(name: string): readonly PayloadPart[] {
    return this.items(this.get(name), this.placeOf(name))
      .filter(([one]) => one !== null)
      .map(([one, place]) => new PayloadPart(one, this.refuse, place));
  }

  /** A list in which positions matter: null is an empty object. */
  cells(name: string): readonly PayloadPart[] {
    return this.cellsAt(this.get(name), this.placeOf(name));
  }

  /** A list of lists of cells. */
  rows(name: string): readonly (readonly PayloadPart[])[] {
    return this.items(this.get(name), this.placeOf(name)).map(([row, place]) => this.cellsAt(row, place));
  }

  private cellsAt(list: unknown, place: string): readonly PayloadPart[] {
    return this.items(list, place).map(([one, at]) => new PayloadPart(one ?? {}, this.refuse, at));
  }

  private items(list: unknown, place: string): readonly (readonly [item: unknown, place: string])[] {
    if (typeof list !== 'object') {
      if (list !== undefined) this.refuse?.(`${place} must be a list`);
      return [];
    }
    const all: readonly unknown[] = Array.isArray(list) ? list : [list];
    return all.map((one, i) => [one, `${place}[${i}]`]);
  }

  private get(name: string): unknown {
    return Object.hasOwn(this.fields, name) ? (this.fields[name] ?? undefined) : undefined;
  }

  private placeOf(name: string): string {
    return this.place === '' ? name : `${this.place}.${name}`;
  }
}
