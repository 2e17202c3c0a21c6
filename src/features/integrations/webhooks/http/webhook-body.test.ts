import { expect, it } from 'vitest';
import { payloadIn } from './webhook-body.js';

const json = '{\n\t"text": "a \\"disk\\" C:\\\\\r\n\tis 95% full & \x1b[1mslow",\n"b": "\\\\"}';
const text = 'a "disk" C:\\\r\n\tis 95% full & \x1b[1mslow';

it.each([json, `payload=${json}`, `payload=${encodeURIComponent(json)}`])(
  'takes line breaks and tabs that a script has not escaped: %j',
  (body) => {
    expect(payloadIn(Buffer.from(body))).toEqual({ text, b: '\\' });
  },
);

it('names the line in which a quote is missing', () => {
  expect(() => payloadIn(Buffer.from('{\n"text": "a,\n"b": "c"}'))).toThrow(/^line 2, /);
});

it('takes the field payload of a multipart form', async () => {
  const form = new FormData();
  const bodyOf = async () => Buffer.from(await new Response(form).arrayBuffer());
  form.append('token', 'x');
  const without = await bodyOf();
  expect(() => payloadIn(without)).toThrow('the form has no field named payload');
  form.append('payload', '{"text": "a & b"}');
  expect(payloadIn(await bodyOf())).toEqual({ text: 'a & b' });
});

it.each<(body: string) => string>([
  (body) => body,
  (body) => `payload=${body}`,
  (body) => `payload=${encodeURIComponent(body)}`,
])('takes 100,000 values and no more, in form %#', (form) => {
  const bodyOf = (length: number) =>
    Buffer.from(form(JSON.stringify({ text: 'a, b', more: Array(length).fill(0) })));
  expect(payloadIn(bodyOf(99_998))).toHaveProperty('text', 'a, b');
  expect(() => payloadIn(bodyOf(99_999))).toThrow('the JSON has more than 100,000 values');
});
