import { expect, it, onTestFinished, vi } from 'vitest';
import { Highlighter, type HighlightRequest, type HighlightResponse } from './highlighter.js';

const tokens = [{ from: 0, to: 2, scope: 'keyword' }];

it('ends a worker that hangs or fails, goes on with the next text, and retries only the failure', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const log: string[] = [];
  class FakeWorker {
    onmessage?: (event: { data: HighlightResponse }) => void;
    terminate() {
      log.push('ended');
    }
    postMessage({ code }: HighlightRequest) {
      log.push(code);
      this.onmessage?.({ data: { kind: code === 'fails' ? 'failed' : 'started' } });
      if (code === 'if') this.onmessage?.({ data: { kind: 'done', tokens } });
    }
  }
  const highlighter = new Highlighter(() => new FakeWorker() as unknown as Worker);
  const { signal } = new AbortController();
  const results = Promise.all(
    ['hangs', 'fails', 'if', 'hangs', 'fails'].map(async (code) => highlighter.highlight(code, 'go', signal)),
  );
  await vi.runAllTimersAsync();
  expect(log).toEqual(['hangs', 'ended', 'fails', 'ended', 'if', 'fails', 'ended']);
  expect(await results).toEqual([[], [], tokens, [], []]);
});
