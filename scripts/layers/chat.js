/** @type {import('../import-rules.js').Layers} */
export const layers = {
  'src/chat': [
    // Foundations.
    ['errors'],
    ['context'],
    ['concurrency', 'tables'],
    ['store-access'],
    ['pagination'],

    // Stored messages, who people are, and what they may see.
    ['attachments', 'message-log', 'tasks'],
    ['people'],
    ['keywords', 'membership', 'service'],
    ['auth'],
    // Writing: `commits` turns operations into checks and writes; `writer` queues, forwards and commits them.
    ['commits'],
    ['writer'],
    // What one person sees of conversations, and does in them.
    ['blocking'],
    ['message-views'],
    ['threads'],
    ['unread'],
    ['conversations'],
    ['delivery', 'groups'],
    ['presence', 'urgent'],
    ['messages'],

    // How the message log and files are stored.
    ['packs'],
    ['blob-replication', 'row-merging'],

    ['.'],
  ],
  'src/chat/auth': [['passwords', 'secrets'], ['second-factor'], ['sessions'], ['.']],
  'src/chat/commits': [['messages'], ['threads'], ['direct', 'groups']],
  'src/chat/writer': [['forwarding'], ['.']],
};
