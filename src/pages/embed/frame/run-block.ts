import { create } from 'zustand';
import { entryOf } from '../../../kernel/records';
import { getMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { latestView, sessionActions, useSession } from '../../shared/state/session';
import { terminalOf } from '../../shared/terminals/pool';
import type { CommandLine } from '../protocol';
import { firstMachine, machineNamed, noMachineText } from './machines';
import { frameMessages } from './messages';
import { tellParent } from './parent';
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

/** Whether any block is waiting or running. */
export const useHasBlocks = create<boolean>()(() => false);

interface Block {
  readonly id: number;
  readonly cancellation: AbortController;
  linesLeft: number;
}

const typists = new Map<string, ShellTypist>();
/** The blocks that are waiting or running. */
const blocks = new Map<number, Block>();
/** By machine, the block that typed there last. */
const owners = new Map<string, Block>();
let queue = Promise.resolve();
/** Where the last line of any block was typed. */
let lastMachine: string | null = null;

const nextPoll = () => new Promise((resolve) => setTimeout(resolve, POLL_MS));

/** Drops the lines that have not been typed yet. */
export function cancelBlocks(): void {
  for (const block of blocks.values()) if (block.linesLeft > 0) block.cancellation.abort();
}

// They were meant for the machines as they were before an undo or a reset.
useSession.subscribe(({ entering }, before) => {
  if (entering && !before.entering) for (const block of blocks.values()) block.cancellation.abort();
});

/** Types a block's lines, each when the one before has ended, even if that was in an earlier block. Reports its state. */
export async function runBlock(id: number, lines: readonly CommandLine[]): Promise<void> {
  const block = { id, cancellation: new AbortController(), linesLeft: lines.length };
  const { signal } = block.cancellation;
  blocks.set(id, block);
  useHasBlocks.setState(true);
  sessionActions.showNotice(null);
  tellParent({ kind: 'block', id, state: 'waiting' });

  queue = queue
    .then(() => typeLines(block, lines))
    .catch(showError)
    .finally(() => block.linesLeft > 0 && block.cancellation.abort());

  while ((block.linesLeft > 0 && !signal.aborted) || typistsOf(block).some(({ isBusy }) => isBusy)) await nextPoll();

  if (!signal.aborted) for (const machine of machinesOf(block)) cancelUnfinishedCommand(machine);

  blocks.delete(id);
  useHasBlocks.setState(blocks.size > 0);
  tellParent({ kind: 'block', id, state: signal.aborted ? 'stopped' : 'done' });
}

/** Drops the rest of a block, and presses Ctrl+C for it. Other blocks go on. */
export function stopBlock(id: number): void {
  const block = blocks.get(id);
  if (!block) return;

  block.cancellation.abort();
  for (const typist of typistsOf(block)) {
    // Between two lines, the shell may hold half of a here-document.
    if (typist.isBusy || (block.linesLeft > 0 && typist.isAtPrompt)) typist.interrupt();
  }
}

const machinesOf = (block: Block): string[] =>
  [...owners].filter(([, owner]) => owner === block).map(([machine]) => machine);

const typistsOf = (block: Block): ShellTypist[] => machinesOf(block).map(typistOf);

/** An open quote would swallow every later block. Returns whether there was such a command. */
function cancelUnfinishedCommand(machine: string): boolean {
  const typist = typistOf(machine);
  if (!typist.isMidCommand) return false;

  owners.get(machine)?.cancellation.abort();
  typist.interrupt();
  sessionActions.showNotice(() => getMessages(frameMessages).unfinished(machine));
  return true;
}

async function typeLines(block: Block, lines: readonly CommandLine[]): Promise<void> {
  const { signal } = block.cancellation;

  // Start over ends by showing the first machine, which would hide this block's terminal.
  while (useSession.getState().entering && !signal.aborted) await nextPoll();

  for (const [index, { machine: name = firstMachine(), text }] of lines.entries()) {
    if (lastMachine !== null && lastMachine !== machineNamed(name)) await waitForLastLine(lastMachine, signal);
    if (signal.aborted) return;

    const machine = machineNamed(name);
    if (!machine) return sessionActions.showNotice(() => noMachineText(name));

    const typist = typistOf(machine);
    sessionActions.activateMachine(machine);
    await waitForPrompt(machine, signal);
    if (signal.aborted) return;

    if (owners.get(machine) !== block && cancelUnfinishedCommand(machine)) await waitForPrompt(machine, signal);
    if (signal.aborted) return;
    if (isDown(machine)) return sessionActions.showNotice(() => getMessages(frameMessages).notRun(machine, text));

    typist.enter(text);
    block.linesLeft--;
    owners.set(machine, block);
    lastMachine = machine;

    if (index === 0) tellParent({ kind: 'block', id: block.id, state: 'running' });
    if (block.linesLeft > 0) await waitOn({ machine }, signal, () => !typist.isBusy);
  }
}

const waitForPrompt = (machine: string, signal: AbortSignal): Promise<void> =>
  waitOn({ machine }, signal, (isOverdue) => (isDown(machine) ? isOverdue : typistOf(machine).isAtPrompt));

/** A line such as `ping` never ends, and may be meant to run beside the next. Only the reader can tell. */
function waitForLastLine(machine: string, signal: AbortSignal): Promise<void> {
  let isSkipped = false;
  const skip = () => {
    isSkipped = true;
  };

  return waitOn({ machine, skip }, signal, () => isSkipped || !typistOf(machine).isBusy);
}

function typistOf(machine: string): ShellTypist {
  // Ctrl+C stops a block as it would a script. That makes way for the blocks behind it.
  const typist =
    typists.get(machine) ?? new ShellTypist(terminalOf(machine), () => owners.get(machine)?.cancellation.abort());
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
    await nextPoll();
  }

  useWait.setState(null);
}
