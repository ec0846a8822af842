import { expect, test } from 'vitest';
import { baselineOf } from '../../analysis/stress/baseline';
import type { Fault } from '../../faults/fault';
import { startWorld } from '../../lab/worlds/worlds';
import { ownFault } from './own-faults';

const CUT: Fault = { kind: 'link', from: 'node1', cut: true };

const trio = await baselineOf(await startWorld('after-trio', 1));

test.each<[Fault, RegExp]>([
  [CUT, /^isolate-node1$/],
  [{ kind: 'preset', preset: 'halves' }, /^cut-/],
  [{ kind: 'power', machine: 'node2', action: 'off' }, /^power-node2$/],
  [{ kind: 'power', machine: 'node2', action: 'pause' }, /^freeze-node2$/],
  [{ ...CUT, to: 'node2' }, /^link-/],
  [{ ...CUT, oneWay: true }, /^link-/],
  [{ ...CUT, network: 'none' }, /^link-/],
])("among three nodes, the author's %j becomes the trial %s", (fault, id) => {
  expect(ownFault(fault, trio).id).toMatch(id);
});
