import { expect, it } from 'vitest';
import { compareAftermaths } from '../../src/conformance/journals';

const aftermath = (fault: number, ...lines: [t: number, message: string][]) => ({
  faults: [fault],
  lines: lines.map(([t, message]) => ({ t, message })),
});
const TWO = '[QUORUM] Members[2]: 1 2';
const recorded = aftermath(100, [110, TWO]);

it('times count from the fault, and may differ by a fifth', () => {
  expect(compareAftermaths(recorded, aftermath(0, [11.9, TWO]))).toEqual({ sequence: [], times: [] });
  for (const t of [7.9, 12.1]) expect(compareAftermaths(recorded, aftermath(0, [t, TWO])).times).toHaveLength(1);
});

it('what only one of the two has logged is a difference', () => {
  const fenced = aftermath(0, [10, TWO], [11, 'Peer node3 was terminated (reboot)']);
  expect(compareAftermaths(recorded, fenced).sequence).toHaveLength(1);
  expect(compareAftermaths(recorded, aftermath(0)).sequence).toHaveLength(1);
});
