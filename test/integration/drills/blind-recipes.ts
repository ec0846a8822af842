/** Tries the blind recipes on a drill. */
import { BASES, usesPacemaker } from '../../../src/drills/bases';
import type { Cause } from '../../../src/drills/cause';
import { formsOf } from '../../../src/drills/choose';
import type { Drill } from '../../../src/drills/drill';
import { type Site, siteOf } from '../../../src/drills/site';
import { fill, stepsOf } from '../../../src/drills/steps';
import type { Lab } from '../../../src/lab/format/model';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { settle } from '../../../src/lab/grading/settle';
import { failedTrial } from '../../../src/lab/prover/play';
import { afterRecipe, blindRecipes, cleanupOn, type Recipe, rollbacks } from '../../../src/lab/puzzles/blind-recipes';
import { asTranslated } from '../../../src/text/translated';
import type { World } from '../../../src/world/world';
import { startOfDrill } from '../drill-start';

/** Only in a drill is it known what the fence devices must be. */
const RECREATE = `nodes# pcs stonith level clear; for node in {{nodes}}; do pcs stonith delete fence-$node; done
b# pcs stonith create all fence_virsh ip=192.168.122.1 username=root password={{password}} pcmk_host_list='{{nodes}}' pcmk_delay_max=15s`;

/** A latent drill if the cause has one, since only its test stands in a recipe's way; on the smallest cluster, which is the quickest. */
export function drillOfCause(cause: Cause): Drill {
  const forms = formsOf(cause, 1).filter(({ hasIncident }) => hasIncident !== Boolean(cause.latent));
  return forms.find(({ base }) => base === 'pair') ?? (forms[0] as Drill);
}

function recipesOf(site: Site): Recipe[] {
  const { nodes } = site;
  // A cleanup alone cures nothing that it doesn't cure with a reboot.
  const common = blindRecipes({ nodes, guarded: nodes, services: [fill('{{group}}', site)] }).filter(
    ({ name }) => name.en !== 'cleanup',
  );

  return [
    ...common,
    { name: asTranslated('recreate all fence devices'), steps: [...stepsOf(RECREATE, site), ...cleanupOn(nodes)] },
  ];
}

/** The names of the recipes that pass a drill. */
export async function passingRecipes(drill: Drill): Promise<string[]> {
  const { lab, world } = await startOfDrill(drill);
  const site = siteOf(drill.seed, BASES[drill.base]);
  const restores = rollbacks(world, site.nodes);
  if (usesPacemaker(drill.base) && restores.length === 0) throw new Error('the drill has no checkpoint to restore');

  const passing = new Set<string>();
  for (const recipe of [...recipesOf(site), ...restores])
    if (await passes(lab, world, recipe)) passing.add(recipe.name.en);
  return [...passing];
}

async function passes(lab: Lab, start: World, recipe: Recipe): Promise<boolean> {
  const tried = await afterRecipe(start, recipe, lab.goals.find(({ id }) => id === 'approved')?.checks ?? []);
  if (!tried) return false;

  const end = await settle(lab, tried);
  return unmetRequiredGoals(lab, await grade(lab, end)).length === 0 && !(await failedTrial(lab, end));
}
