import { create } from 'zustand';
import { entryOf } from '../../../kernel/records';
import { getMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { latestView, sessionActions, useSession } from '../../shared/state/session';
import { terminalOf } from '../../shared/terminals/pool';
import type { CommandLine } from '../protocol';
import { firstMachine, machineNamed, noMachineText } from './machines';
import { frameMessages } from './messages';
import { ShellTypist } from './shell-typist';

const POLL_MS = 25;
/** A shorter wait isn't mentioned. It also lets the view catch up with a machine that the line before has started. */
const PATIENCE_MS = 1_500;

interface Wait {
  readonly machine: string;
  /** Goes on without its prompt, which only a block for another machine can. */
  readonly skip?: () => void;
}

/** The prompt that the next line has been waiting for. */
export const useWait = create<Wait | null>()(() => null);

const typists = new Map<string, ShellTypist>();
let queue = Promise.resolve();
let cancellation = new AbortController();
/** Whether a block has begun and still has lines to type. */
let isInBlock = false;
/** Where the last line of any block was typed. */
let lastMachine: string | null = null;

/** Drops the lines that have not been typed yet. */
export function cancelBlocks(): void {
  cancellation.abort();
  cancellation = new AbortController();
}

// They were meant for the machines as they were before an undo or a reset.
useSession.subscribe(({ entering }, before) => entering && !before.entering && cancelBlocks());

/** Types a block's lines, each when the one before has ended, even if that was in an earlier block. */
export function runBlock(lines: readonly CommandLine[]): void {
  const { signal } = cancellation;
  sessionActions.showNotice(null);

  queue = queue
    .then(() => typeLines(lines, signal))
    .catch(showError)
    .finally(() => {
      isInBlock = false;
    });
}

async function typeLines(lines: readonly CommandLine[], signal: AbortSignal): Promise<void> {
  for (const [index, { machine: name = firstMachine(), text }] of lines.entries()) {
    if (lastMachine !== null && lastMachine !== machineNamed(name)) await waitForLastLine(lastMachine, signal);
    if (signal.aborted) return;

    const machine = machineNamed(name);
    if (!machine) return sessionActions.showNotice(noMachineText(name));

    const typist = typistOf(machine);
    sessionActions.activateMachine(machine);
    await waitOn({ machine }, signal, (isOverdue) => (isDown(machine) ? isOverdue : typist.isAtPrompt));
    if (signal.aborted) return;
    if (isDown(machine)) return sessionActions.showNotice(getMessages(frameMessages).notRun(machine, text));

    typist.enter(text);
    isInBlock = index < lines.length - 1;
    lastMachine = machine;
    if (isInBlock) await waitOn({ machine }, signal, () => !typist.isBusy);
  }
}

/** A line such as `ping` never ends, and may be meant to run beside the next. Only the reader can tell. */
function waitForLastLine(machine: string, signal: AbortSignal): Promise<void> {
  let isSkipped = false;
  const skip = () => {
    isSkipped = true;
  };

  return waitOn({ machine, skip }, signal, () => isSkipped || !typistOf(machine).isBusy);
}

function typistOf(machine: string): ShellTypist {
  // Ctrl+C stops a block as it would a script. Before a block has begun, it makes way for it.
  const typist = typists.get(machine) ?? new ShellTypist(terminalOf(machine), () => isInBlock && cancelBlocks());
  typists.set(machine, typist);
  return typist;
}

function isDown(machine: string): boolean {
  const power = entryOf(latestView().machines, machine)?.power ?? 'off';
  return power === 'off' || power === 'crashed' || power === 'paused';
}

async function waitOn(wait: Wait, signal: AbortSignal, isOver: (isOverdue: boolean) => boolean): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;

  while (!signal.aborted) {
    const isOverdue = performance.now() > deadline;
    if (!useSession.getState().entering && isOver(isOverdue)) break;

    if (isOverdue) useWait.setState(wait, true);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }

  useWait.setState(null);
}
