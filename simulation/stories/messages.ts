import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { EmojiService } from '../../src/api/holdfast/v1/emoji_pb.js';
import { FileService } from '../../src/api/holdfast/v1/file_pb.js';
import { ReminderService } from '../../src/api/holdfast/v1/reminder_pb.js';
import { ScheduledService } from '../../src/api/holdfast/v1/scheduled_pb.js';
import { StickerService } from '../../src/api/holdfast/v1/sticker_pb.js';
import { FileStorage } from '../mocks/file-storage.js';
import { targetOf } from '../stage/person.js';
import type { Scenario } from '../stage/stage.js';

const { scheduleMessage, updateScheduled, cancelScheduled, listScheduled } = ScheduledService.method;
const { setReminder, setTextReminder, listReminders } = ReminderService.method;

const minute = 60_000;
/** Milliseconds in which a new leader is elected and looks at the timers. */
const takeover = 5_500;

export const messageStories: readonly Scenario[] = [
  {
    name: 'scheduled-sending',
    jobs: ['scheduled_messages'],
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      const conversationId = await stage.channel(ann);
      const request = { target: targetOf(conversationId), sendTime: timestampFromMs(Date.now() + minute) };
      await ann.call(scheduleMessage, { ...request, id: 'z', text: 'first' });
      await stage.withFaults(async () => {
        await ann.call(scheduleMessage, { ...request, id: 'a', text: 'second' });
        stage.skip(minute);
        await stage.wait(takeover);
      });
      await stage.eventually(
        'no message waits',
        async () => (await ann.call(listScheduled, {})).messages,
        [],
      );
      const texts = (await ann.messages(conversationId)).map(({ text }) => text);
      stage.expect('each message is sent once, in order', texts, ['first', 'second']);
    },
  },
  {
    name: 'scheduled-changes',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      const conversationId = await stage.channel(ann);
      const request = { target: targetOf(conversationId), sendTime: timestampFromMs(Date.now() + minute) };
      for (const id of ['hurried', 'edited', 'canceled'])
        await ann.call(scheduleMessage, { ...request, id, text: id });
      await stage.withFaults(async () => {
        await ann.attempt(updateScheduled, { id: 'hurried', now: true });
        await ann.call(updateScheduled, { id: 'edited', text: 'new text' });
        await ann.call(cancelScheduled, { id: 'canceled' });
      });
      stage.skip(minute);
      await stage.eventually(
        'no message waits',
        async () => (await ann.call(listScheduled, {})).messages,
        [],
      );
      const texts = (await ann.messages(conversationId)).map(({ text }) => text);
      stage.expect('each change takes effect', texts, ['hurried', 'new text']);
    },
  },
  {
    name: 'reminders',
    jobs: ['reminders'],
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      await stage.enablePush(ann);
      const { conversationId, seq } = await ann.say(await stage.channel(ann), 'deploy');
      const remindTime = timestampFromMs(Date.now() + minute);
      await stage.withFaults(async () => {
        await ann.call(setReminder, { conversationId, seq, remindTime });
        await ann.call(setTextReminder, { id: 'lunch', text: 'lunch', remindTime });
        stage.skip(minute);
        await stage.wait(takeover);
      });
      const pushed = () => new Set(stage.providers.pushes.map(({ payload }) => payload.text));
      await stage.eventually('each reminder is pushed', pushed, new Set(['deploy', 'lunch']));
      const due = async (): Promise<boolean[]> => {
        const { reminders, textReminders } = await ann.call(listReminders, {});
        return [...reminders, ...textReminders].map((reminder) => reminder.due);
      };
      await stage.eventually('each reminder is due', due, [true, true]);
    },
  },
  {
    name: 'file-sending',
    async play(stage) {
      const files = new FileStorage(stage);
      await stage.start(() => ({ files: files.options }));
      const [ann, bob] = [await stage.person('ann'), await stage.person('bob')];
      const [closed, shared] = [await stage.channel(ann), await stage.channel(ann, bob)];
      const unwanted = await files.upload(ann, 'unwanted');
      const original = await stage.withFaults(async () => {
        await ann.attempt(FileService.method.deleteFile, { fileId: unwanted });
        const message = await ann.say(closed, 'look', { fileIds: [await files.upload(ann, 'graph')] });
        await ann.say(shared, '', { forwardConversationId: closed, forwardSeq: message.seq });
        return message;
      });
      const downloads = [original, ...(await bob.messages(shared))].map(async (message) =>
        files.download(bob, message.files[0]?.id, message),
      );
      stage.expect('only the forwarded message gives access', await Promise.all(downloads), [404, 'graph']);
      await files.expectUsage(ann, 'graph'.length);
    },
  },
  {
    name: 'emoji-and-stickers',
    async play(stage) {
      const files = new FileStorage(stage);
      await stage.start(() => ({ files: files.options }));
      const ann = await stage.person('ann');
      const emojiId = await files.upload(ann, 'emoji');
      const stickerId = await files.upload(ann, 'sticker', {
        type: { case: 'sticker', value: { id: '0123abcd' } },
      });
      await files.upload(ann, 'unused');
      await stage.withFaults(async () => {
        await ann.call(EmojiService.method.addEmoji, { name: 'our_logo', fileId: emojiId });
        await ann.call(StickerService.method.addSticker, { place: { fileId: stickerId } });
      });
      for (let day = 0; day < 2; day += 1) {
        stage.skip(25 * 60 * minute);
        await stage.wait(500);
      }
      const { emoji } = await ann.call(EmojiService.method.listEmoji, {});
      const stickers = await ann.call(StickerService.method.listStickers, {});
      stage.expect('each is added once', [emoji.length, stickers.files.length], [1, 1]);
      stage.expect('the collector spares their files', [...files.chunks.values()].map(String), [
        'emoji',
        'sticker',
      ]);
    },
  },
];
