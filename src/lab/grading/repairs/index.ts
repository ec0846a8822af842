/** A goal's `repair`: goals that fail only because this one does are graded in a repaired copy. */
import type { Pause } from '../../../kernel/runtime';
import { MistakeError } from '../../../text/mistake';
import { joined } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Goal, Lab, Repair } from '../../format/model';
import { exactStartOf } from '../../worlds/start-of';
import { asHandedIn } from '../after-actions';
import { afterCommands } from '../conditional-commands';
import { restarted } from '../restart';
import type { Verdict } from '../verdict';
import { withoutDamage } from './damage';

type GradeGoal = (goal: Goal, world: World) => Promise<Verdict>;

const CANNOT_TELL = {
  ko: '다른 곳의 손상을 따로 되돌릴 수 없어, 이 항목이 그 손상 때문에만 실패했는지는 Quorate가 판단할 수 없습니다. 강사가 확인하고 점수를 고칠 수 있습니다.',
  en: "Quorate couldn't undo the damage elsewhere by itself, so it can't tell whether this fails only because of that. An instructor can check, and change the grade.",
};

const shareOf = ({ verdict, credit = 0 }: Verdict) => (verdict === 'met' ? 1 : credit);

/** `world` is the restarted one that got `graded`. No goal is judged after its own repair, and none loses by another's. */
export async function regradeAfterRepairs(
  lab: Lab,
  world: World,
  graded: readonly Verdict[],
  gradeGoal: GradeGoal,
  pause?: Pause,
): Promise<Verdict[]> {
  const verdicts = new Map(graded.map((verdict) => [verdict.goal, verdict]));
  const isOpen = (id: string) => verdicts.get(id)?.verdict === 'unmet';
  const openGoalsBesides = (repairs: readonly Repair[]) =>
    lab.goals.filter(({ id, latched }) => isOpen(id) && !latched && !repairs.some(({ goal }) => goal === id));

  function doubt({ id }: Goal): void {
    const known = verdicts.get(id) as Verdict;
    verdicts.set(id, { ...known, reason: joined(known.reason, CANNOT_TELL), isInDoubt: true });
  }

  async function regrade(copy: World, repairs: readonly Repair[]): Promise<void> {
    for (const goal of openGoalsBesides(repairs)) {
      const verdict = await gradeGoal(goal, copy);
      const known = verdicts.get(goal.id) as Verdict;

      if (shareOf(verdict) > shareOf(known)) verdicts.set(goal.id, { ...verdict, isAfterRepair: true });
      // Commands undo none of the student's work, so what still fails after them is this goal's own mistake.
      else if (shareOf(verdict) === shareOf(known) && repairs.every(({ commands }) => commands))
        verdicts.set(goal.id, verdict);
      // It fails in another way now, perhaps because the damage and its work were in one file or resource.
      else if (!repairs.some(({ commands }) => commands) && verdict.reason.en !== known.reason.en) doubt(goal);
    }
  }

  async function regradeAfterCommands(copy: World, earlier: readonly Repair[] = []): Promise<void> {
    const due = lab.repairs.filter(({ goal, commands }) => commands && isOpen(goal));
    if (due.length === 0 || openGoalsBesides([...earlier, ...due]).length === 0) return;

    const handedIn = await asHandedIn(copy);
    const commands = due.flatMap((repair) => repair.commands ?? []);
    const repaired = await afterCommands(commands, handedIn);
    if (repaired !== handedIn) await regrade(await restarted(repaired, pause), [...earlier, ...due]);
  }

  try {
    await regradeAfterCommands(world);

    for (const repair of lab.repairs) {
      if (repair.commands || !isOpen(repair.goal) || openGoalsBesides([repair]).length === 0) continue;

      const guard = lab.goals.find(({ id }) => id === repair.goal) as Goal;
      const isSound = async (copy: World) => (await gradeGoal(guard, copy)).verdict === 'met';
      const copy = await withoutDamage(await exactStartOf(lab, world), await asHandedIn(world), isSound, pause);
      if (!copy) {
        for (const goal of openGoalsBesides([repair])) doubt(goal);
        continue;
      }

      await regrade(copy, [repair]);
      await regradeAfterCommands(copy, [repair]);
    }
  } catch (error) {
    // A repair needs a machine that is off, or a program runs without end. The verdicts so far stand.
    if (!(error instanceof MistakeError)) throw error;
  }
  return [...verdicts.values()];
}
