// Answers "ping" with "pong" through the API, and goes on at another server if one fails.
//
//   export HOLDFAST_TOKEN="$(holdfast bot create '#ops' ping --scope write)"
//   node ping.ts http://localhost:8080 [more servers]    # Node.js 22.18 or later; before that: npx tsx ping.ts
import { connect } from 'holdfast/client';

const token = process.env.HOLDFAST_TOKEN ?? '';
const bot = await connect({ servers: process.argv.slice(2), token, patience: Infinity });
for await (const event of bot.events({ onConnected: () => console.log('listening') })) {
  if (event.type !== 'message') continue;
  const { message } = event;
  if (message.sender.endsWith('[bot]') || message.text.trim() !== 'ping') continue;
  // With this id, the answer is stored once, even if several copies of the bot run.
  await bot.reply(message, 'pong', { id: `pong-${message.seq}` }).catch(console.error);
}
