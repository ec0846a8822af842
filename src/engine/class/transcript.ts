import { entryOf } from '../../kernel/records';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { InputAction } from '../replay/input-log';
import type { ReplayObserver } from '../replay/player';
import { faultLabel } from '../timeline/fault-label';
import { type Run, timelineOf } from './run';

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
export class Transcript implements ReplayObserver {
  readonly steps: Step[] = [];
  readonly startedAt: Millis;
  readonly #onStep: (step: Step, world: World) => void;
  readonly #machines = new Map<number, string>();
  #lastSeen: number;

  constructor(start: World, onStep: (step: Step, world: World) => void = () => {}) {
    this.startedAt = start.now;
    this.#lastSeen = start.history.at(-1)?.id ?? -1;
    this.#onStep = onStep;
  }

  onWorld(world: World): void {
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

const KEY_SYMBOLS: Readonly<Record<string, string>> = { A: '↑', B: '↓', C: '→', D: '←', '\t': '⇥', '\x1b': '⎋' };
const KEYS = /\x1b(?:\[[\d;]*|O)([A-Za-z~])|./gsu;

/** The lines of a run as they were typed, read from the log alone. Keys whose effect needs the simulator appear as symbols. */
export function typedSteps(run: Run): Step[] {
  const steps: Step[] = [];
  const terminals = new Map<number, { readonly machine: string; line: string[] }>();
  for (const { time, deed } of timelineOf(run)) {
    if (deed.kind === 'open') terminals.set(deed.terminal, { machine: deed.machine, line: [] });
    if (deed.kind === 'fault') steps.push({ time, machine: null, text: faultLabel(deed.request) });
    if (deed.kind === 'answer') steps.push({ time, machine: 'lab', text: `answer ${deed.goal} ${deed.text}` });
    if (deed.kind === 'upload')
      steps.push({ time, machine: terminals.get(deed.terminal)?.machine ?? null, text: uploadText(deed) });
    const terminal = deed.kind === 'keys' && terminals.get(deed.terminal);
    if (!terminal) continue;
    for (const [key, sequence] of deed.data.matchAll(KEYS)) {
      if (key === '\x7f') terminal.line.pop();
      else if (key === '\x15') terminal.line = [];
      else if (sequence || key < ' ')
        terminal.line.push(entryOf(KEY_SYMBOLS, sequence ?? key) ?? (key === '\x03' ? '^C' : ''));
      else terminal.line.push(key);
      if (!'\r\n\x03'.includes(key)) continue;
      const text = terminal.line.splice(0).join('');
      if (text !== '') steps.push({ time, machine: terminal.machine, text });
    }
  }
  return steps.slice(0, STEPS_MAX);
}
