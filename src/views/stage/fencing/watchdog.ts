import { isGuardedByWatchdog } from '../../../machine/watchdog';
import { watchdogTimeout, watchdogUse } from '../../../pacemaker/fencer/watchdog';
import type { PacemakerMachine } from '../../../pacemaker/peers';
import type { Machine } from '../../../world/machine';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import type { FencingMessages } from './messages';
import type { FencePath, PathHop, PathProblem } from './path-view';
import { dangerToData, silentFault } from './route';
import type { Target } from './ways';

const PROPERTY = 'stonith-watchdog-timeout';

export function watchdogHops({ name, sbd, power }: Machine, t: FencingMessages): PathHop[] {
  if (!sbd || power !== 'running')
    return [
      { kind: 'sbd', code: name, text: t.sbd.stopped, isIdle: true },
      { kind: 'watchdog', isIdle: true },
    ];
  return [
    { kind: 'sbd', code: name, text: sbd.starvingSince === undefined ? t.sbd.feeding : t.sbd.starving },
    { kind: 'watchdog', text: sbd.withoutWatchdog ? t.none : t.seconds(sbd.watchdogMs / 1000) },
  ];
}

/** A hung node reads no message. The others count on its watchdog to have reset it after `waitMs`. */
export function watchdogFlaw(
  machine: Machine,
  setting: string,
  waitMs: Millis,
  t: FencingMessages,
): PathProblem | undefined {
  const { name, sbd } = machine;
  if (sbd && !isGuardedByWatchdog(machine)) return dangerToData('watchdog', t.problems.noWatchdog(name));
  if (!sbd || waitMs >= sbd.watchdogMs) return undefined;
  return dangerToData('watchdog', t.problems.slowWatchdog(name, setting, waitMs / 1000, sbd.watchdogMs / 1000));
}

/** The path of self-fencing, if the cluster counts on it, if a level names it, or if a node has sbd and nothing else. */
export function watchdogPath(world: World, target: Target, t: FencingMessages): FencePath | undefined {
  const { site, node, machine, peers, ways } = target;
  const leader = site.machine as PacemakerMachine;
  const waitMs = watchdogTimeout(leader);
  const { level, obstacle } = watchdogUse(world, leader, node);
  const hasNothingElse = ways.length === 0 && machine.sbd?.disks.length === 0;
  if (obstacle === 'not-in-levels' || (obstacle && level === undefined && !hasNothingElse)) return undefined;

  const problemOf = (): PathProblem | undefined => {
    if (obstacle === 'no-timeout') return { tone: 'bad', hop: 'device', text: t.problems.noWait(machine.name) };
    if (obstacle === 'unlisted') return { tone: 'bad', hop: 'device', text: t.problems.watchdogUnlisted(node) };
    if (machine.power === 'running' && machine.pacemaker && !machine.sbd)
      return silentFault('sbd', t.problems.noSbd(machine.name));
    return watchdogFlaw(machine, PROPERTY, waitMs, t);
  };
  const fallback = ways.length > 0 ? t.lastResort : undefined;
  return {
    id: 'watchdog',
    caption: level === undefined ? fallback : t.level(level),
    isTried: true,
    problem: problemOf(),
    hops: [
      { kind: 'asker', code: peers.map(({ name }) => name).join(' ') },
      { kind: 'device', code: 'watchdog', text: waitMs > 0 ? t.waits(waitMs / 1000) : undefined },
      ...watchdogHops(machine, t),
      { kind: 'machine', code: machine.name, text: t.power[machine.power] },
    ],
  };
}
