import { expect, test } from 'vitest';
import { given } from '../reports';
import { storyOf } from './written-logs';

test.each([
  'Different verify-alg settings. me="sha256" peer="crc32c"',
  'Different csums-alg settings. me="sha1" peer="md5"',
  'incompatible protocol settings',
])('the summary cites and explains "%s"', async (reason) => {
  const text = [
    'Handshake successful: Agreed network protocol version 101',
    reason,
    'conn( WFReportParams -> Disconnecting )',
    'conn( Disconnecting -> StandAlone )',
  ]
    .map((message) => `Mar  4 10:00:00 node1 kernel: drbd r0: ${message}\n`)
    .join('');
  const { summary } = await storyOf(given('messages', text));
  const told = summary.flatMap(({ statements }) => statements.map((statement) => statement.text.en)).join('\n');

  expect(told).toContain(reason);
  expect(told).toContain('The DRBD peers refused each other');
});
