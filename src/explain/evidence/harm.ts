/** A student types a repair one command at a time, and the cluster acts in between. Its end may be sound and its way not. */
import type { Command } from '../../analysis/diagnosis/cause';
import { selectedResources } from '../../analysis/facts/selected-resources';
import { damagedData, fencedNodes, usedTwice } from '../../lab/effects/cautions/incidents';
import type { World } from '../../world/world';
import { isReboot } from '../edits/purpose';
import { hasValue } from '../edits/tokens';
import { modelFor } from '../model/model';
import { lineOn, type Typed, typeLines } from '../repair/typing';
import { resourcesOf } from '../rules/difference';
import { cameToRest } from '../work/replay';
import { hasFreedFromTicket } from './tickets';
import type { Verified } from './verify';

const INCIDENTS = [usedTwice, damagedData, fencedNodes];

const incidentsBetween = (before: World, settled: World) =>
  INCIDENTS.filter((find) => find({ machine: '', before, after: settled, settled }).length > 0);

/** Some labs are about a fencing, and some clusters are in the middle of an incident already. */
async function isExpected({ inquiry: { work, world } }: Verified, incident: (typeof INCIDENTS)[number]) {
  if (incidentsBetween(world, await cameToRest(work.lab, world)).includes(incident)) return true;

  const solved = await (await modelFor(work)).replay?.end();
  return incident === fencedNodes && !!solved && incidentsBetween(work.start, solved).includes(incident);
}

/** Whether a resource of the student's is gone that neither a card's line nor its finding names. */
function deletesOwnWork(told: readonly [Verified, ...Verified[]], end: World): boolean {
  const { work, world } = told[0].inquiry;
  const kept = [work.start, end].flatMap(resourcesOf).map(({ id }) => id);
  const texts = told.flatMap(({ observation, blames }) => [
    observation.seen.en,
    ...blames.flatMap(({ quotes }) => quotes.map(({ line }) => line.command)),
  ]);

  return resourcesOf(world).some(({ id }) => !kept.includes(id) && !texts.some((text) => hasValue(text, id)));
}

/** Whether a node is rebooted while it runs a service, in a lab whose solution puts it in standby for that. */
function skipsStandby({ inquiry: { work } }: Verified, { line, before }: Typed): boolean {
  if (!isReboot(line.command) || /standby|cluster stop/.test(line.command)) return false;
  if (!/\bstandby\b.*\breboot\b/.test(work.lab.files['solution.sh'] ?? '')) return false;

  return resourcesOf(before)
    .filter((resource) => resource.class !== 'stonith')
    .flatMap(({ id }) => selectedResources(before, id))
    .some(({ machines }) => machines.includes(line.machine));
}

/** Whether the cluster would come to harm if the student paused after any of the commands. */
export async function doesHarm(
  told: readonly [Verified, ...Verified[]],
  commands: readonly Command[],
): Promise<boolean> {
  const [first] = told;
  const { work, world, beforeExperiment } = first.inquiry;
  const lines = commands.map(({ machine, text }) => lineOn(machine, text));
  const typed = await typeLines(work.lab, world, lines);

  for (const step of typed) {
    if (hasFreedFromTicket(world, step.world) || skipsStandby(first, step)) return true;

    await beforeExperiment();
    for (const incident of incidentsBetween(world, await cameToRest(work.lab, step.world)))
      if (!(await isExpected(first, incident))) return true;
  }
  return deletesOwnWork(told, typed.at(-1)?.world ?? world);
}
