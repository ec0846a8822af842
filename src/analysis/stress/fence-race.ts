import { injectFault } from '../../faults/inject';
import { newEntries } from '../../faults/watchers/watcher';
import { entryOf } from '../../kernel/records';
import { walk } from '../../xml/walk';
import { forkOf } from './baseline';
import type { StressSymptom } from './finding';
import { injectionsOf } from './injections';
import type { Observer } from './observer';
import type { StressFault } from './scenarios';

/** The side with the DC gets a head start of about a second. A lead this small can't be relied on. */
const MARGIN_MS = 2_000;

/**
 * Whether the side that lost a split came close to winning it. The split is run again with the losers' power out of
 * reach, to see when their own fencing would have struck.
 */
export async function fenceRace({ baseline, entries }: Observer, fault?: StressFault): Promise<StressSymptom[]> {
  if (fault?.kind !== 'split' || !entries.some(({ kind }) => kind === 'pacemaker.fencing')) return [];
  const cut = entries.find(({ kind }) => kind === 'power.off');
  const losers = fault.sides.find((side) => side.includes(cut?.machine ?? ''));
  const cib = entryOf(baseline.world.machines, cut?.machine ?? '')?.pacemaker?.cib;
  if (!cut || !losers || !cib) return [];
  // A random delay is a remedy, even if this seed's draw is unlucky.
  if ([...walk(cib)].some(({ attributes }) => attributes.name === 'pcmk_delay_max')) return [];
  const sandbox = forkOf(baseline.world);
  const spared = losers.map((machine) => ({ kind: 'fence', machine, state: 'fails' }) as const);
  for (const each of [...spared, ...injectionsOf(fault)]) sandbox.runtime.transact((world) => injectFault(world, each));
  await sandbox.runtime.run(cut.time + MARGIN_MS);
  const wouldStrike = newEntries(baseline.world, sandbox.world).some(
    ({ kind, machine }) => kind === 'power.off' && !losers.includes(machine ?? ''),
  );
  return wouldStrike ? [{ kind: 'fence-race', machines: fault.sides.flat().sort() }] : [];
}
