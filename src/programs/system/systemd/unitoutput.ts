import { credentialsFor } from '../../../machine/accounts';
import { FileError } from '../../../machine/files';
import { logTo } from '../../../machine/log';
import { NullFile, type OpenFile } from '../../../shell/openfile';
import type { Output } from '../../../shell/process';
import type { ProcessTable } from '../../../shell/table';
import { createForWriting, TreeFile } from '../../../shell/treefile';
import type { UnitExecution } from '../../../world/unit';

/** A stream into the journal. `pid`: whose lines they are, once it is known. */
type JournalStream = Output & { pid: number };

/** Lines that a unit's process prints, as journal entries. */
function journalStream(table: ProcessTable, machineName: string, execute: UnitExecution): JournalStream {
  let rest = '';
  const { runtime } = table;
  const { unit, frame } = execute;
  const identifier = execute.identifier ?? (execute.argv[0] ?? '').replace(/^.*\//, '');
  return {
    pid: 0,
    isTerminal: false,
    async write(text: string) {
      const lines = (rest + text).split('\n');
      rest = lines.pop() ?? '';
      if (lines.length === 0) return;
      runtime.transact((world) => {
        const machine = world.machines[machineName];
        if (!machine) return;
        for (const line of lines) {
          const message = frame ? frame.before + line + frame.after : line;
          if (message !== '') logTo(world, machine, { identifier, pid: frame?.pid ?? this.pid, unit, message });
        }
      });
    },
  };
}

/** A file that `StandardOutput=` names. Systemd opens it as root. */
function fileStream(table: ProcessTable, machineName: string, kind: string, path: string): OpenFile {
  const machine = table.runtime.world.machines[machineName];
  const as = machine && credentialsFor(machine, 'root');
  if (!as) throw new FileError('EACCES', path);
  createForWriting(table.runtime, machineName, path, { as, mode: 0o644, truncate: kind === 'truncate' });
  return new TreeFile(table.runtime, machineName, path, { read: false, write: true, append: kind === 'append' });
}

/** Where a process writes, and those of its streams that have to know its number. */
export interface UnitStreams {
  stdout: Output | OpenFile;
  stderr: Output | OpenFile;
  writers: { pid: number }[];
}

/** Where a unit's process writes. Throws FileError where a file of `StandardOutput=` can't be opened. */
export function unitOutput(table: ProcessTable, machineName: string, execute: UnitExecution): UnitStreams {
  const journal = journalStream(table, machineName, execute);
  const open = (name: string): Output | OpenFile => {
    const [, kind, path] = /^(file|append|truncate):(.*)$/.exec(name) ?? [];
    if (kind !== undefined && path !== undefined) return fileStream(table, machineName, kind, path);
    return name === 'null' || name === 'tty' ? new NullFile() : journal;
  };
  const { stdout: out = 'journal', stderr: err = 'journal' } = execute.streams ?? {};
  const stdout = open(out);
  return { stdout, stderr: err === out ? stdout : open(err), writers: [journal] };
}
