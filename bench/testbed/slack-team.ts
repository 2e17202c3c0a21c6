// Writes what Slack exports of a large team's years: a file for each day of each conversation.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const start = Date.UTC(2021, 0, 4) / 1_000;
const day = 86_400;
const words =
  'the release is ready and we should look at it again before the meeting on Monday because nobody has tried it'.split(
    ' ',
  );
const emoji = ['+1', 'eyes', 'tada', 'heart', 'clap::skin-tone-3'];

/**
 * `count` messages of 500 people (fewer for small counts). A quarter is in one channel of all, a tenth in direct conversations, the
 * rest in 100 channels of 30. A fifth are answers in threads; a tenth each have two reactions, a mention or a link.
 */
export function writeSlackTeam(folder: string, count: number): void {
  const people = Math.max(40, Math.min(500, Math.round(count / 2_000)));
  const user = (number: number) => `U${String(number % people).padStart(8, '0')}`;
  const some = (from: number, length: number) => Array.from({ length }, (_, i) => user(from + i));
  const write = (name: string, value: unknown) =>
    writeFileSync(join(folder, name), JSON.stringify(value, undefined, 4));
  const channels = Array.from({ length: 1 + people / 5 }, (_, i) => ({
    id: `C${i}`,
    name: `channel-${i}`,
    created: start,
    creator: user(7 * i),
    members: some(7 * i, i === 0 ? people : 30),
  }));
  const directs = Array.from({ length: people }, (_, i) => ({
    id: `D${i}`,
    created: start,
    members: some(i, 2),
  }));
  write(
    'users.json',
    some(0, people).map((id, i) => ({ id, name: `person${i}`, profile: { real_name: `Person ${i}` } })),
  );
  write('channels.json', channels);
  write('dms.json', directs);
  const inDirect = Math.floor(count / 10 / directs.length);
  const inChannel = Math.floor((0.65 * count) / (channels.length - 1));
  const inFirst = count - inDirect * directs.length - inChannel * (channels.length - 1);
  const conversations = [
    ...channels.map(({ name, members }, i) => ({
      name,
      members,
      length: i === 0 ? inFirst : inChannel,
      daily: i === 0 ? 200 : 20,
    })),
    ...directs.map(({ id, members }) => ({ name: id, members, length: inDirect, daily: 10 })),
  ];
  for (const { name, members, length, daily } of conversations) {
    mkdirSync(join(folder, name));
    for (let from = 0; from < length; from += daily) {
      const time = start + (from / daily) * day;
      const messages = Array.from({ length: Math.min(daily, length - from) }, (_, i) =>
        messageOf(from + i, i, time, members),
      );
      write(join(name, `${new Date(time * 1_000).toISOString().slice(0, 10)}.json`), messages);
    }
  }
}

function messageOf(number: number, ofDay: number, time: number, members: readonly string[]): object {
  const ts = (position: number) => `${time + 60 * position}.000100`;
  const person = (offset: number) => members[(number * 31 + offset) % members.length];
  const kind = ofDay % 10;
  const plain = `${words.slice(number % 7, 10 + (number % 13)).join(' ')} ${number}`;
  const text =
    kind === 1
      ? `<@${person(1) ?? ''}> ${plain}`
      : kind === 2
        ? `${plain} <https://example.com/${number}|here> :tada:`
        : plain;
  const elements = [
    ...(kind === 1 ? [{ type: 'user', user_id: person(1) }] : []),
    { type: 'text', text: kind === 1 ? ` ${plain}` : kind === 2 ? `${plain} ` : plain },
    ...(kind === 2
      ? [
          { type: 'link', url: `https://example.com/${number}`, text: 'here' },
          { type: 'text', text: ' ' },
          { type: 'emoji', name: 'tada', unicode: '1f389' },
        ]
      : []),
  ];
  return {
    type: 'message',
    user: person(0),
    ts: ts(ofDay),
    text,
    team: 'T1',
    blocks: [{ type: 'rich_text', elements: [{ type: 'rich_text_section', elements }] }],
    ...([4, 6, 7].includes(kind) && { thread_ts: ts(ofDay - kind + 4) }),
    ...(kind === 9 && {
      reactions: [{ name: emoji[number % emoji.length], users: [person(0), person(1)], count: 2 }],
    }),
  };
}
