import { expect, test } from 'vitest';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { repairsOf } from '../../../src/faults/standing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { activeFaultText } from '../../../src/pages/student/faults/fault-text';
import { faultMessages } from '../../../src/pages/student/faults/messages';
import { machinesOf } from '../machines';

const LINK = { kind: 'link', from: 'node1', to: 'node2' } as const;

test.for<[Fault, string, string]>([
  [{ ...LINK, cut: true }, 'node1 – node2 · cut', '끊김'],
  [{ ...LINK, cut: true, oneWay: true }, 'node1 → node2 · cut', '끊김'],
  [{ ...LINK, loss: 30 }, 'node1 – node2 · 30% packet loss', '패킷 손실 30%'],
  [{ ...LINK, delay: 300 }, 'node1 – node2 · 300 ms latency', '지연 300ms'],
  [{ ...LINK, loss: 5, delay: 20 }, 'node1 – node2 · 5% packet loss · 20 ms latency', '5% · 지연 20ms'],
  [{ ...LINK, flap: { down: 4, up: 10 } }, 'node1 – node2 · flapping (4 s down, 10 s up)', '4초 끊기고 10초'],
  [{ kind: 'cable', machine: 'node1', nic: 'eth1', plugged: false }, 'node1 eth1 · unplugged', '뽑힘'],
  [{ kind: 'process', machine: 'node1', name: 'corosync', action: 'stop' }, 'node1: corosync · hung', '멈춤'],
])('an active fault says what it is: %j', async ([fault, english, korean]) => {
  const { simulation } = machinesOf(await startWorld('after-practice-trio', 1));
  simulation.runtime.transact((world) => injectFault(world, fault));
  const textsIn = (language: 'en' | 'ko') =>
    repairsOf(simulation.world).map((repair) =>
      activeFaultText(repair, simulation.world.faults, faultMessages[language]),
    );

  expect(textsIn('en')).toEqual([english]);
  expect(textsIn('ko')).toEqual([expect.stringContaining(korean)]);
});
