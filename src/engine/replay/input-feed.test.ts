import { expect, test } from 'vitest';
import { InputFeed } from './input-feed';
import type { Branch, InputAction } from './input-log';

test('a resize is reported only with the next input', () => {
  const branch = { origin: { start: {} }, entries: [] } as unknown as Branch;
  const feed = new InputFeed();
  const reports: string[][] = [];
  feed.subscribe('lab', null, (entries) =>
    reports.push(entries.flatMap(({ input }) => input.map(({ deed }) => deed.kind))),
  );

  const deeds: InputAction[] = [
    { kind: 'keys', terminal: 1, data: 'l' },
    { kind: 'size', terminal: 1, columns: 100, rows: 30 },
    { kind: 'keys', terminal: 1, data: 's' },
  ];
  for (const [time, deed] of deeds.entries()) {
    branch.entries.push({ time, deed });
    feed.publish('lab', { branch, entries: branch.entries.length, time }, ['prompt']);
  }

  expect(reports).toEqual([['keys'], ['size', 'keys']]);
});
