import { Runtime } from '../kernel/runtime';
import { upgradePackages } from '../machine/packages/tool-set';
import { upgradeCib } from '../pacemaker/cib/upgrade';
import { adoptRelease } from '../pacemaker/release/adopt';
import { releaseOf } from '../pacemaker/release/profile';
import type { World } from '../world/world';
import { formatXml } from '../xml/format';
import { parseXml } from '../xml/parse';
import { familyLoader } from './families';
import { makeKernel } from './kernel';

/** A world as it would be had it been built with the current tools. No simulated time passes. */
export async function upgraded(course: World): Promise<World> {
  const world: World = { ...course, tools: 'current' };
  await familyLoader.missing(world);
  const runtime = new Runtime(makeKernel(world), familyLoader);
  runtime.transact((draft) => {
    adoptRelease(draft);
    for (const machine of Object.values(draft.machines)) upgradePackages(draft, machine);
    // The upgrade is no change of the user's.
    if (draft.rehearsal)
      draft.rehearsal.upgradedCib = formatXml(upgradeCib(parseXml(draft.rehearsal.cib), releaseOf(world)).cib);
  });
  return runtime.world;
}
