import { z } from 'zod';
import { nearest } from '../platform/text/nearest.js';

/** Also accepts a number or boolean in quotes. */
export function bare<T extends z.ZodType>(schema: T) {
  return z.preprocess(
    (given) =>
      typeof given === 'string' && /^\s*(true|false|-?(0|[1-9]\d{0,14})(\.\d+)?)\s*$/i.test(given)
        ? (JSON.parse(given.toLowerCase()) as unknown)
        : given,
    schema,
  );
}

/** An object with no other keys. `form`: the message for anything else. */
export function section<T extends z.ZodRawShape>(shape: T, form: string) {
  return z.strictObject(shape, {
    error: (issue) => {
      if (issue.code !== 'unrecognized_keys') return form;
      const [near] = nearest(String(issue.keys[0]), Object.keys(shape));
      return `is not a known key${near === undefined ? '' : `. Did you mean "${near}"?`}`;
    },
  });
}

/** Text that is not empty, without characters that wrong encodings or single backslashes cause. */
export const filled = z
  .string({ error: 'must be a string' })
  .min(1, { error: 'must not be empty' })
  .refine((text) => !/[\p{Cc}\uFFFD]/u.test(text), {
    error: 'contains an invalid character. Write each backslash twice, as in "C:\\\\folder".',
  });

export const trimmed = filled.trim();

export const flag = bare(z.boolean({ error: 'must be true or false' }));

/** A URL of the page. */
export const webAddress = trimmed
  .refine((text) => /^https?:\/\/./.test(text) && URL.canParse(text), {
    error: ({ input }) => `must be a URL such as http://HOST:PORT, not "${String(input)}"`,
    abort: true,
  })
  // The page and its calls use paths directly below `/`.
  .refine(isOrigin, {
    error: ({ input }) =>
      `must not include a path, because the web app is always served at the root. The value is "${String(input)}".`,
  });

/** Whether the URL has nothing after its host and port. */
export function isOrigin(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { href, origin } = new URL(text);
  return href === `${origin}/`;
}
