import type { Work } from '../../explain/work/line';
import { WorkRecorder } from '../../explain/work/recorder';
import type { Pause } from '../../kernel/runtime';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { World } from '../../world/world';
import { PendingWorkObserver } from '../exam/pending-work-observer';
import type { SimulationPort } from '../ports';
import { stageWithOwnStart } from '../revisions/own-start';
import type { InputAction, Moment } from './input-log';
import type { Player, ReplayObserver } from './player';
import { replay } from './replay';
import type { Stage } from './stage';

/** Collects the student's lines during a replay. What was undone is not among them. */
export class WorkObserver extends PendingWorkObserver implements ReplayObserver {
  readonly #recorder = new WorkRecorder();

  get work(): Work {
    return this.#recorder.work;
  }

  get workWithChecks(): Work {
    return this.#recorder.workWithChecks;
  }

  override onSimulation(simulation: SimulationPort): void {
    super.onSimulation(simulation);
    if (simulation.processes) this.#recorder.listen(simulation.processes);
  }

  onAction(action: InputAction, world: World): void {
    if (action.kind === 'fault') this.#recorder.fault(action.request, world);
    const machine = Object.values(world.machines).find(({ power }) => power === 'running');
    if (action.kind === 'answer' && machine)
      this.#recorder.command(machine.name, `lab answer ${action.goal} ${quoteIfNeeded(action.text)}`, world);
  }
}

/** Replays the input log, without the work of hints. */
async function observed(
  moment: Moment,
  stage: Stage,
  pause?: Pause,
): Promise<{ observer: WorkObserver; player: Player }> {
  const observer = new WorkObserver();
  const lab: Stage['lab'] = async (world) => {
    const port = await stage.lab(world);
    return port && { ...port, hint: async () => null };
  };
  const slicer: ReplayObserver = {
    onSimulation({ runtime }) {
      runtime.pause = pause;
    },
  };
  const { player } = await replay(moment, {
    stage: { ...stageWithOwnStart(stage, moment), lab },
    pacing: 'recorded',
    observers: [observer, slicer],
  });
  return { observer, player };
}

/** The lines that lead to a moment of a session. Throws ReplayError. */
export async function workOfSession(
  moment: Moment,
  stage: Stage,
  { withChecks, pause }: { withChecks?: boolean; pause?: Pause } = {},
): Promise<Work> {
  const { observer } = await observed(moment, stage, pause);
  return withChecks ? observer.workWithChecks : observer.work;
}

/** A moment that comes from another worker is a copy, so it is compared by its content. */
const inputOf = ({ branch }: Moment, entries: number) =>
  JSON.stringify([branch.origin, branch.entries.slice(0, entries)]);

/** Like `workOfSession`, but for a later moment of the same branch it replays only what was typed since. */
export class SessionReader {
  #last: { moment: Moment; input: string; observer: WorkObserver; player: Player } | undefined;

  constructor(private readonly stage: Stage) {}

  async workAt(moment: Moment): Promise<Work> {
    const last = this.#last;
    // A replay that is under way, or has thrown, can't be continued.
    this.#last = undefined;

    const isLater = last && moment.time >= last.moment.time && inputOf(moment, last.moment.entries) === last.input;
    if (isLater) await last.player.play(moment);
    const { observer, player } = isLater ? last : await observed(moment, this.stage);

    this.#last = { moment, input: inputOf(moment, moment.entries), observer, player };
    return observer.work;
  }
}
