import { clientMessages } from '../../model/i18n/client-messages.js';

const released = {
  'faults.failing':
    '{id} takes no part, because its disk reports errors. Replace the disk, and then the node (docs/admin/failures.md).',
  'faults.full':
    "{id} takes no part, because its disk is full: {free} are free. Make room for 256 MiB or more, but delete nothing in the server's data folder. The node then returns by itself.",
  'nodeWarnings.outvoted':
    "The clock of {id} is off by {offset}, so it uses the majority's time. Check NTP on its machine.",
  'nodeWarnings.unconfirmed':
    'No majority confirms the time of {id}, so it deletes nothing for its age. Check the other nodes and their clocks.',
  'nodeWarnings.jumped':
    'The clock of {id} has jumped by {offset}, so it deletes nothing for its age. Set the clock, or if it is right, run "holdfast admin confirm-date YYYY-MM-DD" with today\'s date.',
  'nodeWarnings.brokenLink':
    '{id} cannot reach {other} at {address} ({reason}). Files and old messages need this port.',
  'nodeWarnings.differingSetting':
    'The setting {key} of {id} differs from that of {others}. Make it equal, and restart the changed nodes.',
  'nodeWarnings.underReplicated':
    "Under-replicated: {id} has no copy of {files, plural, one {{files} file} other {{files} files}} and {packs, plural, one {{packs} pack} other {{packs} packs}} of old messages. Keep the other nodes' disks until it has.",
  'sites.survived': 'The loss of any one site is survived.',
  'sites.survivedIfUp': 'The loss of any one site is survived when all nodes are up.',
  'sites.tooLarge':
    '{voters, plural, one {The loss of site {site} is not survived: no majority remains without its node.} other {The loss of site {site} is not survived: no majority remains without its {voters} nodes.}}',
  'sites.notNow': 'Right now, the loss of site {sites} would stop the service. Bring back {nodes}.',
  'sites.unknown': 'It is unknown whether the loss of any one site is survived.',
};

/** If the output is piped, the warnings about nodes and sites keep their released wording. See terminal-or.ts. */
export function keepReleasedStatusTexts(): void {
  if (!process.stdout.isTTY) clientMessages.use('en', released);
}
