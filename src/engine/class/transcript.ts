import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { PendingWorkObserver } from '../exam/pending-work-observer';
import type { InputAction } from '../replay/input-log';
import type { ReplayObserver } from '../replay/player';
import { faultLabel } from '../timeline/fault-label';
import { type Run, timelineOf } from './run';
import { TypedLine } from './typed-line';

/** A command line or a fault. */
export interface Step {
  /** Since the start of the run. */
  readonly time: Millis;
  /** Null for a fault. */
  readonly machine: string | null;
  readonly text: string;
}

const STEPS_MAX = 2_000;

const uploadText = ({ name }: { readonly name: string }) => `# upload ${name}`;

/** Collects the command lines that shells run during a replay, after editing and completion. */
export class Transcript extends PendingWorkObserver implements ReplayObserver {
  readonly steps: Step[] = [];
  readonly startedAt: Millis;
  readonly #onStep: (step: Step, world: World) => void;
  readonly #machines = new Map<number, string>();
  #lastSeen: number;

  constructor(start: World, onStep: (step: Step, world: World) => void = () => {}) {
    super();
    this.startedAt = start.now;
    this.#lastSeen = start.history.at(-1)?.id ?? -1;
    this.#onStep = onStep;
  }

  override onWorld(world: World): void {
    super.onWorld(world);

    const { history } = world;
    const added = history.slice(history.findLastIndex(({ id }) => id <= this.#lastSeen) + 1);
    for (const { id, kind, machine, facts } of added) {
      this.#lastSeen = id;
      if (kind === 'command.typed') this.#add(machine, String(facts.line), world);
    }
  }

  onAction(action: InputAction, world: World): void {
    if (action.kind === 'fault') this.#add(null, faultLabel(action.request), world);
    if (action.kind === 'open') this.#machines.set(action.terminal, action.machine);
    if (action.kind === 'upload') this.#add(this.#machines.get(action.terminal) ?? null, uploadText(action), world);
  }

  #add(machine: string | null, text: string, world: World): void {
    if (this.steps.length === STEPS_MAX) return;
    const step = { time: world.now - this.startedAt, machine, text };
    this.steps.push(step);
    this.#onStep(step, world);
  }
}

/** The lines of a run as they were typed, read from the log alone. Keys whose effect needs the simulator appear as symbols. */
export function typedSteps(run: Run): Step[] {
  const steps: Step[] = [];
  const terminals = new Map<number, { readonly machine: string; readonly line: TypedLine }>();
  for (const { time, deed } of timelineOf(run)) {
    if (deed.kind === 'open') terminals.set(deed.terminal, { machine: deed.machine, line: new TypedLine() });
    if (deed.kind === 'fault') steps.push({ time, machine: null, text: faultLabel(deed.request) });
    if (deed.kind === 'answer') steps.push({ time, machine: 'lab', text: `answer ${deed.goal} ${deed.text}` });
    if (deed.kind === 'upload')
      steps.push({ time, machine: terminals.get(deed.terminal)?.machine ?? null, text: uploadText(deed) });
    const terminal = deed.kind === 'keys' && terminals.get(deed.terminal);
    if (!terminal) continue;
    for (const text of terminal.line.read(deed.data)) steps.push({ time, machine: terminal.machine, text });
  }
  return steps.slice(0, STEPS_MAX);
}
