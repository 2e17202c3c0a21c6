import { timestampMs } from '@bufbuild/protobuf/wkt';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import type { FoundTexts } from '../history/search-record.js';
import type { Login } from './caller.js';
import { endOf, type Recorder } from './recorder.js';

/** Milliseconds. Longer than a node without a majority may take to refuse. */
const deadline = 9_000;
const pageSize = 50;

/** What to search for. `text`: the only one that contains the query; empty: all texts contain it. */
type Sought = { readonly query: string; readonly text: string };

/** Searches for messages, and records what it finds. */
export class TextFinder {
  constructor(
    readonly name: string,
    private readonly recorder: Recorder,
  ) {}

  /** Reads all pages through one node. Returns undefined if the node does not answer. */
  async find(login: Login, node: number, { query, text }: Sought): Promise<FoundTexts | undefined> {
    const { recorder } = this;
    const { account, session, token } = login;
    const connection = recorder.connection(node);
    const ready = await connection.ready();
    const id = recorder.begin(this.name, node, { op: 'search', query, text, account, session });
    if (!ready) {
      recorder.end(id, { outcome: 'refused', reason: 'NOT_CONNECTED' });
      return undefined;
    }
    const texts: string[] = [];
    let missingBefore = 0;
    let cut = false;
    try {
      for (let pageToken = '', more = true; more; more = pageToken !== '') {
        const request = { query, pageSize, pageToken };
        const page = await connection.call(MessageService.method.searchMessages, request, {
          token,
          deadline,
        });
        texts.push(...page.hits.map(({ message }) => message?.text ?? ''));
        if (page.missingBefore) missingBefore = Math.max(missingBefore, timestampMs(page.missingBefore));
        cut ||= page.cut;
        pageToken = page.nextPageToken;
      }
    } catch (error) {
      recorder.end(id, endOf(error));
      return undefined;
    }
    const found = { texts, missingBefore, cut };
    recorder.end(id, { outcome: 'ok', reason: '' }, { found });
    return found;
  }
}
