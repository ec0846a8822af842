import type { Fault } from '../../../src/faults/fault';

const power = (machine: string, action: 'on' | 'off'): Fault => ({ kind: 'power', machine, action });
const cable = (machine: string): Fault => ({ kind: 'cable', machine, nic: 'eth1', plugged: false });
const split = (...island: string[]): Fault => ({ kind: 'split', network: 'internal', island });
const HEAL: Fault = { kind: 'heal' };

const offAndOn = (...machines: string[]) => [
  ...machines.map((machine) => power(machine, 'off')),
  ...machines.map((machine) => power(machine, 'on')),
];

/** The faults that a guide has its reader make with the page's controls, by lab and by the number of the step. */
export const GUIDE_FAULTS: Readonly<Record<string, Readonly<Record<number, readonly Fault[]>>>> = {
  'bonded-link': { 1: [cable('node2'), HEAL], 4: [cable('node2'), HEAL] },
  'fence-levels': { 1: offAndOn('node1'), 4: offAndOn('node1') },
  'fence-race': { 1: [split('node1'), HEAL], 3: [split('node1'), HEAL] },
  'first-cluster': { 3: [power('node1', 'off')], 4: [power('node1', 'on')] },
  'last-man': { 1: offAndOn('node4', 'node3'), 2: offAndOn('node4', 'node3') },
  'lost-uplink': { 3: [cable('node1'), HEAL] },
  multipath: { 4: [cable('node4'), HEAL] },
  'priority-fencing': { 4: [split('node1'), HEAL] },
  'second-link': { 2: [split('node1'), HEAL], 3: [cable('node1'), HEAL] },
  'self-fencing': { 2: [split('node3'), HEAL] },
  'third-vote': { 3: [split('node1'), HEAL, ...offAndOn('node1')] },
  'tie-breaker': { 1: [split('node1', 'node2'), HEAL], 2: [split('node1', 'node2'), HEAL] },
  wordpress: { 6: offAndOn('node1') },
};
