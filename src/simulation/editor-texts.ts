import { recover } from '../kernel/expected-errors';
import { Kernel } from '../kernel/kernel';
import { entryOf } from '../kernel/records';
import { FileError, writeFile } from '../machine/files';
import type { RecoveryFile, RunningProcess } from '../shell/running';
import type { ProcessTable } from '../shell/table';
import type { World } from '../world/world';

/** A changed text in an open editor. */
export interface EditorText {
  readonly content: string;
  /** The machine and command that bring it back after a hang-up. Null if it leaves no recovery file. */
  readonly recovery: string | null;
}

/** The world with the files that the open editors leave when their terminals are closed. */
export function withRecoveryFiles(world: World, table: ProcessTable): { world: World; texts: EditorText[] } {
  const editors = [...table.processes].filter(({ recoveryFiles, ending }) => recoveryFiles && !ending);
  // crm keeps what isn't committed only in memory.
  const texts = [...table.processes]
    .filter(({ hasUncommittedChanges, ending }) => !ending && hasUncommittedChanges?.())
    .map((): EditorText => ({ content: '', recovery: null }));
  if (editors.length === 0) return { world, texts };

  const kernel = new Kernel(world, {});
  for (const editor of editors) {
    for (const file of editor.recoveryFiles?.() ?? []) {
      const isWritten = recover(FileError, false, () => kernel.transact((draft) => write(draft, editor, file)));
      const recovery = isWritten ? `${editor.machineName}# ${file.command}` : null;
      if (file.isModified) texts.push({ content: file.content, recovery });
    }
  }
  return { world: kernel.world, texts };
}

function write(world: World, { machineName, credentials }: RunningProcess, { path, content }: RecoveryFile): boolean {
  const machine = entryOf(world.machines, machineName);
  if (!machine || path === null) return false;

  writeFile(machine, path, content, { as: credentials, time: world.epoch + world.now, mode: 0o600 });
  return true;
}
