import { builtInKinds } from '../../../src/drills/tasks/library';
import { proveTask } from '../../../src/drills/tasks/prove-task';
import { drawTask } from '../../../src/drills/tasks/task';

/** What a student is told who types a script after the kind's `prepare`. `…` stands for the first solution. */
export async function toldAfter(script: string, name = 'start-order/any-node'): Promise<string | undefined> {
  const kind = builtInKinds().find(({ id }) => name.startsWith(`${id}/`));
  const requirement = kind?.requirements.find(({ id }) => name.endsWith(`/${id}`));
  if (!kind || !requirement) throw new Error(`there is no requirement ${name}`);

  const [solution] = requirement.solutions ?? kind.solutions ?? [];
  const mistake = script.replace('…', () => `${solution}\n`);

  const task = { ...drawTask(kind, 1, kind.bases[0]), requirement: { ...requirement, mistake } };
  const [finding] = await proveTask(task, { only: ['mistake'] });
  return finding?.seen.join();
}
