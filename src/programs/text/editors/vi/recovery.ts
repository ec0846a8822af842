import { baseName, lookup, normalizePath } from '../../../../machine/files';
import { quoteIfNeeded } from '../../../../shell/bash/quote';
import type { Process } from '../../../../shell/process';
import type { RecoveryFile } from '../../../../shell/running';
import { formatDate } from '../../../system/coreutils/dates';
import type { Buffer } from './buffer';
import type { Session } from './session';
import { freeSwapPath, readSwap, type Swap, swapDetails, swapPaths, swapText } from './swap';

const SWAP_NAME = /\.sw[a-p]$/;

/** A buffer's swap file with its present text. A text without a name gets `.swp` in the working directory. */
export function recoveryFileOf({ process, path, swap, document }: Buffer): RecoveryFile[] {
  const { lines, isModified } = document;
  if (path === null && !isModified) return [];

  const place = path === null ? freeSwapPath(process, null) : (swap?.path ?? null);
  const content = swapText(process, path ?? '', lines, isModified);
  return [{ path: place, content, isModified, command: `vi -r ${quoteIfNeeded(path ?? place ?? '')}` }];
}

const readSwaps = (process: Process, paths: readonly string[]) =>
  paths.toSorted().flatMap((path) => readSwap(process, path) ?? []);

function swapList(process: Process, where: string, swaps: readonly Swap[]): string {
  const date = (time: number) => formatDate(process, time, '%a %b %d %H:%M:%S %Y');
  const lines = swaps.flatMap((swap, at) => [
    `${at + 1}.    ${baseName(swap.path)}`,
    ...swapDetails(process, swap, date),
  ]);
  return ['Swap files found:', `   ${where}:`, ...(lines.length > 0 ? lines : ['      -- none --']), ''].join('\n');
}

/** What `vi -r` prints without a file. */
export function listSwaps(process: Process): string {
  const directory = lookup(process.machine, process.cwd);
  const names = directory?.kind === 'directory' ? Object.keys(directory.entries) : [];
  const paths = names.filter((name) => SWAP_NAME.test(name)).map((name) => normalizePath(name, process.cwd));
  return swapList(process, 'In current directory', readSwaps(process, paths));
}

/** `vi -r NAME`, where NAME is a file or a swap file. False: there is nothing to recover, or the user has quit. */
export async function openRecovered(session: Session, name: string, readOnly: boolean): Promise<boolean> {
  const { process, display } = session;
  const path = normalizePath(name, process.cwd);
  const isSwapName = SWAP_NAME.test(name);
  const swaps = readSwaps(process, isSwapName ? [path] : swapPaths(path));
  if (swaps.length === 0) await display.show([`E305: No swap file found for ${name}`]);

  const swap = swaps.length > 1 ? await chooseSwap(session, swaps) : swaps[0];
  return swap !== undefined && session.open(isSwapName ? swap.file : name, readOnly, swap);
}

async function chooseSwap({ process, display }: Session, swaps: readonly Swap[]): Promise<Swap | undefined> {
  await display.write(`\x1b[H\x1b[2J${swapList(process, 'Using specified name', swaps)}\n`);
  const answer = await display.ask({ sign: 'Enter number of swap file to use (0 to quit): ', history: [] });
  return swaps[Number(answer) - 1];
}
