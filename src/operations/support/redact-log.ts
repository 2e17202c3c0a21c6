import { redacted } from './scrubber.js';

type Fields = Readonly<Record<string, unknown>>;

/** The fields of a log line whose values are shown. Every other value is redacted. */
const shownFields: ReadonlySet<string> = new Set(
  `level time pid hostname msg condition ended node to method status reason seconds signal schema job kind operation provider
  origin domain until port revision bytes bytesAvailable files pieces pause paddedBytes`.split(/\s+/),
);

/** The errors whose messages are shown. Others may quote their input, as the errors of parsers and mail servers do. */
const shownErrors: ReadonlySet<unknown> = new Set(
  'EtcdError EngineError StoreError FolderError StartError SchemaError DamagedDatabase'.split(' '),
);

/** A line of a stack trace, which names only code. */
const frame = /^\s+at .*(node:|file:\/\/|\/)\S+:\d+:\d+\)?( \{)?$/;

/**
 * The part of a line that a support bundle may have. Undefined for other output of the server, such as its banner, which can
 * have a link for the first owner. The result still has to be scrubbed.
 */
export function redactLogLine(line: string): Fields | undefined {
  const fields = parseObject(line);
  if (!fields) return line.startsWith('holdfast: ') || frame.test(line) ? { msg: line } : undefined;
  const entries = Object.entries(fields).map(([key, value]): [string, unknown] => {
    if (key === 'err') return [key, redactError(value)];
    if (key === 'time' && typeof value === 'number') return [key, new Date(value).toJSON()];
    return [key, shownFields.has(key) && typeof value !== 'object' ? value : redacted];
  });
  const entry = Object.fromEntries(entries);
  const error = (fields.err ?? {}) as Fields;
  const [{ msg }, { message }] = [entry, error];
  if (typeof msg !== 'string' || typeof message !== 'string' || message === '' || isShown(error))
    return entry;
  // A line may repeat its error's message, with or without the causes that pino appends.
  return { ...entry, msg: message.startsWith(msg) ? redacted : msg.replaceAll(message, redacted) };
}

function isShown({ type, name, syscall }: Fields): boolean {
  return shownErrors.has(type) || shownErrors.has(name) || typeof syscall === 'string';
}

function redactError(error: unknown): unknown {
  if (typeof error !== 'object' || error === null) return redacted;
  const { type, code, reason, message, stack } = error as Fields;
  const word = (value: unknown): unknown =>
    typeof value === 'number' || (typeof value === 'string' && /^\w+$/.test(value)) ? value : undefined;
  const text = typeof message === 'string' ? message : '';
  const frames = typeof stack === 'string' ? stack.split('\n') : [];
  return {
    type: word(type),
    code: word(code),
    reason: typeof reason === 'string' && /^[A-Z_]+$/.test(reason) ? reason : undefined,
    message: isShown(error as Fields) ? text : redacted,
    stack: frames.filter((one) => frame.test(one) && !text.includes(one)).map((one) => one.trim()),
  };
}

export function parseObject(line: string): Fields | undefined {
  try {
    return line.startsWith('{') ? (JSON.parse(line) as Fields) : undefined;
  } catch {
    return undefined;
  }
}
