import type { Terminal } from '@xterm/xterm';
import { expect, test } from 'vitest';
import { markLine } from './terminal-mark';

const SCREEN = [
  '[root@node1 ~]# pcs property set a=b',
  'pcs resource create vip ',
  'ip=10.0.0.1',
  'pcs status',
  'Cluster',
];
const WRAPPED = 2;
const PASTED = 'pcs property set a=b\npcs resource create vip ip=10.0.0.1\npcs status';

/** A real terminal needs a canvas. */
const xterm = {
  buffer: {
    active: {
      type: 'normal',
      length: SCREEN.length,
      baseY: 0,
      cursorY: 0,
      getLine: (row: number) => SCREEN[row] && { isWrapped: row === WRAPPED, translateToString: () => SCREEN[row] },
    },
  },
  registerMarker: (line: number) => ({ line }),
  registerDecoration: () => {},
} as unknown as Terminal;

test.each([
  ['pcs property set a=b', [0]],
  ['pcs resource create vip ip=10.0.0.1', [1, 2]],
  ['what no line of the block has', [0]],
])('in a pasted block, “%s” is marked in its own rows', (wanted, rows) => {
  expect(markLine(xterm, PASTED, wanted).map(({ line }) => line)).toEqual(rows);
});
