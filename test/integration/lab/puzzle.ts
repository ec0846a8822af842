/** Makes a scenario as the studio does, and looks at it as a student would. */
import { compareScenario } from '../../../src/authoring/scenario/compare';
import { newScenario, practiceCluster, withTests } from '../../../src/authoring/scenario/edit';
import { filesOf } from '../../../src/authoring/scenario/files';
import type { Scenario } from '../../../src/authoring/scenario/model';
import { concealed } from '../../../src/engine/feeds/concealment';
import { runFullTrials } from '../../../src/engine/feeds/full-trials';
import { Projector } from '../../../src/engine/feeds/projector';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { readLab } from '../../../src/lab/format/read-lab';
import { studentEdition } from '../../../src/lab/format/student-edition';
import { countedTrials } from '../../../src/lab/grading/counted-trials';
import { grade } from '../../../src/lab/grading/goals';
import { scoreOf } from '../../../src/lab/grading/score';
import { settle } from '../../../src/lab/grading/settle';
import { runTrial } from '../../../src/lab/grading/trial';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { sentenceOf } from '../../../src/pages/student/topology/statements/sentence';
import { familyLoader } from '../../../src/simulation/families';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import { parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

export async function puzzleOf(cluster: Parameters<typeof practiceCluster>[0], damage: string, repair: string) {
  const tickets = { en: { title: 'A ticket', text: 'Something is wrong.' } };
  const recorded = { ...newScenario('puzzle', practiceCluster(cluster)), damage, repair, tickets };
  const { rows } = await compareScenario(recorded);

  return { rows, scenario: withTests(recorded, rows) };
}

export async function viewIn(world: World) {
  await familyLoader.missing(world);
  const repairs = new Projector(() => {}).repairs(world);
  return concealed(world, { ...sceneViewOf(world, [], await runFullTrials(world)), repairs });
}

export const headlineIn = async (world: World): Promise<string> => sentenceOf(await viewIn(world), 'en').title;

export async function studentOf(scenario: Scenario) {
  const lab = readLab(null, studentEdition(filesOf(scenario)));
  const start = await labWorld(lab, 7, async () => lab);

  async function after(script: string): Promise<World> {
    const sandbox = new Sandbox(start);
    for (const step of parseScript(`${script}\nwait# 30`)) await sandbox.step(step);
    return settle(lab, sandbox.world);
  }

  return {
    lab,
    start,
    after,

    async sees(machine: string, command: string): Promise<string> {
      return (await new Sandbox(start).type({ machine, command })).stdout;
    },

    async score(script: string) {
      const world = await after(script);
      const faults = [];
      for (const trial of lab.exam) faults.push(await runTrial(trial, world));

      const failures = faults.flatMap(({ verdict, detail }) => (verdict === 'failed' ? detail.en : []));
      return { ...scoreOf(lab.goals, await grade(lab, world), countedTrials(lab), { faults }), failures };
    },
  };
}
