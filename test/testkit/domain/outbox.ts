import type { Chat } from '../../../src/features/create-chat.js';

/** Runs a job that adds notifications, and makes the attempts that are due. */
export async function deliver(chat: Pick<Chat, 'outbox'>, job: { round(): Promise<unknown> }): Promise<void> {
  await job.round();
  await chat.outbox.round();
}
