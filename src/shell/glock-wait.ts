/** Where a process waits for the locks of a cluster file system. */
import { entryOf } from '../kernel/records';
import type { Runtime } from '../kernel/runtime';
import { baseName, normalizePath } from '../machine/files';
import { type FileUse, glockRequest, mustWait, takeGlocks } from '../storage/glocks';
import { type Caller, Waiters } from './openfile';

/** Between requests for a lock. */
const RETRY_MS = 500;

interface Client {
  readonly runtime: Runtime;
  readonly machineName: string;
}

/** Who uses a path waits until their node has the locks for it. */
export async function awaitGlocks(
  by: Caller,
  { runtime, machineName }: Client,
  path: string,
  use: FileUse,
  isOpen = false,
): Promise<void> {
  for (;;) {
    const machine = entryOf(runtime.world.machines, machineName);
    const request = machine && glockRequest(machine, path, use, isOpen);
    if (!request) return;

    if (!mustWait(runtime.world, machine, request)) {
      runtime.transact((world) => {
        const draft = entryOf(world.machines, machineName);
        if (draft) takeGlocks({ world, machine: draft, device: request.device }, request.glocks);
      });
      return;
    }

    by.noteBlocked(RETRY_MS);
    await by.wait(new Waiters(), runtime.world.now + RETRY_MS);
  }
}

/** What each program does with its operands, and with the last one if that differs. */
const USES: readonly (readonly [programs: RegExp, use: FileUse, last?: FileUse])[] = [
  [/^(ls|stat|readlink|realpath|vim?|nano|cd|test|\[)$/, 'read'],
  [/^(find|du|tree|tar)$/, 'scan'],
  [/^(chmod|chown|chgrp)$/, 'change'],
  [/^mkdir$/, 'create'],
  [/^(touch|truncate|fallocate)$/, 'write'],
  [/^(cp|install|rsync)$/, 'scan', 'write'],
  [/^ln$/, 'read', 'write'],
  [/^mv$/, 'rename', 'change'],
  [/^(rm|rmdir|unlink)$/, 'remove'],
];

/** Options that make a program do more with its operands. */
const FURTHER_USES: readonly (readonly [program: string, option: RegExp, use: FileUse])[] = [
  ['ls', /^-\w*d/, 'read'],
  ['ls', /^-\w*R/, 'scan'],
  ['ls', /^-\w*[lFsSt]|^--color/, 'list'],
  ['sed', /^-\w*i|^--in-place/, 'remove'],
  ['grep', /^-\w*[rR]|^--recursive/, 'scan'],
];

function operandUses([program = '', ...words]: readonly string[]): (readonly [string, FileUse])[] {
  const name = baseName(program);
  if (name === 'dd')
    return words.flatMap((word) => (/^[io]f=/.test(word) ? [[word.slice(3), word[0] === 'i' ? 'read' : 'write']] : []));

  const [, usual, last] = USES.find(([programs]) => programs.test(name)) ?? [];
  const [, , use = usual] =
    FURTHER_USES.find(([each, option]) => each === name && words.some((word) => option.test(word))) ?? [];
  if (!use) return [];

  const operands = words.filter((word) => !word.startsWith('-'));
  if (operands.length === 0) return /^(ls|find|du|tree)$/.test(name) ? [['.', use]] : [];

  return operands.map((word, at) => [word, at === operands.length - 1 ? (last ?? use) : use]);
}

/** These programs work on the tree without calls that could block, so they take their locks before they begin. */
export async function lockOperands(by: Caller, client: Client, argv: readonly string[], cwd: string): Promise<void> {
  for (const [word, use] of operandUses(argv)) await awaitGlocks(by, client, normalizePath(word, cwd), use);
}
