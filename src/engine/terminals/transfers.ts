/** Moves files into and out of a machine, in the directory and with the rights of a terminal's shell. */

import { isTerminalLocked } from '../../kernel/locks';
import type { Runtime } from '../../kernel/runtime';
import { bytesOf, textOf } from '../../machine/bytes';
import {
  FileError,
  fileSize,
  listDirectory,
  normalizePath,
  peekInode,
  readFile,
  stat,
  volumeAt,
  writeFile,
} from '../../machine/files';
import { charactersLeft, keepWithinDisk } from '../../storage/space';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { ShellPort } from '../ports';
import type { Moment } from '../replay/input-log';
import {
  DOWNLOAD_BYTES_MAX,
  type Download,
  type Transfer,
  type TransferProblem,
  UPLOAD_BYTES_MAX,
  UPLOADS_BYTES_MAX,
  type Upload,
} from './transfer-types';

const NAME_BYTES_MAX = 255;

class TransferError extends Error {
  constructor(readonly problem: TransferProblem) {
    super(problem);
  }
}

/** Runs `use` on the shell's machine, and turns what it throws into the answer. */
function transfer<More>(
  world: World,
  shell: ShellPort | undefined,
  name: string,
  use: (machine: Machine, shell: ShellPort, path: string) => More,
): Transfer & Partial<More> {
  const place = { machine: shell?.machineName ?? '', path: normalizePath(name, shell?.cwd) };
  const failure = (problem: TransferProblem) => ({ ...place, problem }) as Transfer & Partial<More>;
  const machine = world.machines[place.machine];
  if (!shell || machine?.power !== 'running') return failure('no-shell');
  if (isTerminalLocked(world, machine.name)) return failure('locked');
  try {
    return { ...place, problem: null, ...use(machine, shell, place.path) };
  } catch (error) {
    if (error instanceof FileError) return failure(error.code);
    if (error instanceof TransferError) return failure(error.problem);
    throw error;
  }
}

const isPlainName = (name: string) =>
  !/^\.{0,2}$|[/\0-\x1f\x7f-\x9f]/.test(name) && bytesOf(name).length <= NAME_BYTES_MAX;

const bytesIn = ({ content }: Upload) => Math.floor((content.replace(/=+$/, '').length * 3) / 4);

/** Writes the file whole or not at all. `beforeChange` is called once that is certain, and still sees the old world. */
export function upload(
  runtime: Runtime,
  shell: ShellPort | undefined,
  file: Upload,
  beforeChange: () => void = () => {},
): Transfer {
  return transfer(runtime.world, shell, file.name, (machine, { credentials: as, umask }, path) => {
    if (!isPlainName(file.name)) throw new TransferError('bad-name');
    if (bytesIn(file) > UPLOAD_BYTES_MAX) throw new TransferError('too-large');
    const present = peekInode(machine, path, { as, follow: false });
    const target = present && peekInode(machine, path, { as });
    if (present && (target?.kind !== 'file' || target.control)) throw new TransferError('not-regular');
    const content = textOf(Uint8Array.fromBase64(file.content));
    const failure = volumeAt(machine, path)?.failure;
    if (failure || content.length > charactersLeft(machine)) throw new FileError(failure ?? 'ENOSPC', path);
    runtime.transact((world) => {
      const draft = world.machines[machine.name] as Machine;
      writeFile(draft, path, content, { as, umask, time: world.epoch + world.now, exclusive: !file.replace });
      keepWithinDisk(machine, draft);
      beforeChange();
    });
    return {};
  });
}

function uploadedBytes({ branch: { entries, origin }, entries: count }: Moment): number {
  const own = entries.slice(0, count).reduce((sum, { deed }) => sum + (deed.kind === 'upload' ? bytesIn(deed) : 0), 0);
  return own + ('from' in origin ? uploadedBytes(origin.from) : 0);
}

/** Only an upload that succeeds is logged, and is an undo step. */
export async function answerUpload(engine: EngineContext, terminal: number, file: Upload): Promise<Transfer> {
  const { playback } = engine.labSession;
  if (playback?.upload) return playback.upload(terminal, file);
  if (engine.timeline.shown) await engine.look('present', null);
  return engine.act(() => {
    const { log } = engine.timeline;
    const port = engine.terminals.portOf(terminal);
    const shell = port?.shell;
    return upload(engine.simulation.runtime, shell, file, () => {
      if (uploadedBytes(log.moment) + bytesIn(file) > UPLOADS_BYTES_MAX) throw new TransferError('quota');
      engine.checkpoint(`${shell?.machineName}: upload ${file.name}`);
      log.write({ kind: 'upload', terminal: port?.number ?? 0, ...file });
    });
  });
}

export function download(world: World, shell: ShellPort | undefined, name: string): Download {
  const expanded = name.replace(/^~(?=\/|$)/, shell?.credentials.home ?? '') || '.';
  return transfer(world, shell, expanded, (machine, { credentials: as }, path): Pick<Download, 'bytes' | 'names'> => {
    const inode = stat(machine, path, { as });
    if (inode.kind === 'directory') {
      const marked = (entry: string) =>
        peekInode(machine, `${path}/${entry}`)?.kind === 'directory' ? `${entry}/` : entry;
      return { names: listDirectory(machine, path, as).map(marked) };
    }
    // Programs and disk images have a size, but no bytes that would mean anything outside the simulator.
    if (inode.kind !== 'file' || inode.program !== undefined || inode.extents) throw new TransferError('not-regular');
    const content = bytesOf(readFile(machine, path, as));
    const size = Math.max(content.length, fileSize(inode));
    if (size > DOWNLOAD_BYTES_MAX) throw new TransferError('too-large');
    const bytes = new Uint8Array(size);
    bytes.set(content);
    return { bytes };
  });
}
