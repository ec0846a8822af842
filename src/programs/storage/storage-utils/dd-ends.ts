import { byteLength, joinAll, sliceBytes } from '../../../machine/bytes';
import { FileError, fileSize, peekInode, setLength, writeFile } from '../../../machine/files';
import { flushLogsBefore } from '../../../shell/lazy-files';
import { openInput, openOutput } from '../../../shell/openpath';
import type { Process } from '../../../shell/process';
import { overwrittenContent } from '../../../storage/direct-read';
import { systemOn } from '../../../storage/guest-disk';
import { ioFailure, logReadError, readRange } from '../../../storage/io';
import { readMedium, shifted, within, writeMedium } from '../../../storage/medium';
import { asBytes, bytesAt, KEPT_MAX, writeRaw } from '../../../storage/raw';
import { charactersLeft, heldBytes, reserve, spaceLeft } from '../../../storage/space';
import { probe } from '../../../storage/udev';
import type { Extent } from '../../../world/medium';
import { absolute, changing } from '../../system/coreutils/common';
import { at, openDevice, patiently } from './access';

/** What dd copies, as a medium has it, so that gigabytes of zeros and whole file systems cost nothing. */
export interface Data {
  /** Bytes; endless from /dev/zero. */
  readonly size: number;
  readonly extents: readonly Extent[];
}

/** How much went through, and what stopped the rest. */
export interface Outcome {
  readonly size: number;
  readonly error?: FileError;
}

/** The most of a stream, or of random data, that is kept in a file. */
const FILE_MAX = 32 * 2 ** 20;
const CHUNK = 65536;

/** Reads at most `limit` bytes behind `skip`, with `isDirect` past the cache. Throws FileError where it can't be opened. */
export async function take(
  process: Process,
  from: string | undefined,
  skip: number,
  limit: number,
  isDirect: boolean,
): Promise<Data & Outcome> {
  const path = from === undefined ? undefined : absolute(process, from);
  const inode = path === undefined ? undefined : peekInode(process.machine, path);
  const part = (length: number, extents: readonly Extent[]): Data => ({
    size: Math.max(0, Math.min(limit, length - skip)),
    extents: shifted(within(extents, { start: skip, end: skip + limit }), -skip),
  });
  if (path === '/dev/zero') return { size: limit, extents: [] };
  if (path && inode?.kind === 'block') {
    const place = at(process, await openDevice(process, path));
    const data = part(place.device.size, readRange(place, { start: skip, end: skip + limit }));
    const failure = data.size > 0 && ioFailure(place, 'read');
    if (failure === 'EIO') process.transact((world, machine) => logReadError({ ...place, world, machine }, skip));
    return failure ? { size: 0, extents: [], error: new FileError('EIO', path) } : data;
  }
  const input = path === undefined ? process.stdin : await openInput(process, path);
  const onDisk = path && isDirect ? overwrittenContent(process.world, process.machine, path) : undefined;
  if (onDisk) return part(byteLength(onDisk), bytesAt(0, onDisk));
  if (path && inode?.kind === 'file' && inode.image?.format === 'raw' && limit >= fileSize(inode)) {
    const system = systemOn(process.world, process.machine, path);
    if (system) return part(fileSize(inode), [{ offset: 0, content: { kind: 'system', system } }]);
  }
  if (path && inode?.kind === 'file' && inode.size !== undefined)
    return part(fileSize(inode), [...bytesAt(0, inode.content), ...(readMedium(process.machine, path) ?? [])]);
  // If there is more random data than a disk keeps, only the start is generated and the rest is zeros.
  const isRandom = /^\/dev\/u?random$/.test(path ?? '') && limit > KEPT_MAX;
  const parts: string[] = [];
  let size = 0;
  while (size < (isRandom ? CHUNK : Math.min(skip + limit, FILE_MAX + 1))) {
    const text = await input.read();
    if (text === null) break;
    parts.push(text);
    size += byteLength(text);
  }
  const data = part(isRandom ? Number.POSITIVE_INFINITY : size, bytesAt(0, joinAll(parts)));
  return size > FILE_MAX && skip + limit > size ? { ...data, error: new FileError('ENOSPC', from ?? '') } : data;
}

export interface Placing {
  readonly seek: number;
  readonly keepsRest: boolean;
  /** It waits for the disk, and so hears of a refusal. */
  readonly isDirect: boolean;
}

const outputKind = ({ machine }: Process, path: string) =>
  peekInode(machine, path)?.kind ?? (/^\/dev\/(std|fd\/|tty|null)/.test(path) ? 'character' : 'file');

/** Keeps a regular output file open, and its file system busy, until dd ends. Throws FileError. */
export async function holdOutput(process: Process, to: string): Promise<void> {
  const path = absolute(process, to);
  if (outputKind(process, path) === 'file') await openOutput(process, path, { append: true });
}

/** Writes as much as fits. Throws FileError where it can't be opened. */
export async function put(process: Process, to: string | undefined, data: Data, placing: Placing): Promise<Outcome> {
  const path = to === undefined ? undefined : absolute(process, to);
  const kind = path && outputKind(process, path);
  if (path && kind === 'block') return toDevice(process, path, data, placing);
  if (path && kind === 'file') return toFile(process, path, data, placing);
  if (path === '/dev/null' && Number.isFinite(data.size)) return { size: data.size };
  const output = path === undefined ? process.stdout : await openOutput(process, path);
  let size = 0;
  try {
    for (const step = data.size > FILE_MAX ? CHUNK : data.size; size < data.size; size += step) {
      await output.write(asBytes(data.extents, { start: size, end: Math.min(data.size, size + step) }));
      await process.sleep(1);
    }
    return { size: data.size };
  } catch (error) {
    if (error instanceof FileError) return { size, error };
    throw error;
  }
}

const fitted = (data: Data, available: number, path: string): Outcome =>
  data.size <= available ? { size: data.size } : { size: Math.max(0, available), error: new FileError('ENOSPC', path) };

async function toDevice(process: Process, path: string, data: Data, { seek, isDirect }: Placing): Promise<Outcome> {
  const device = await openDevice(process, path, 'write');
  const outcome = fitted(data, device.size - seek, path);
  if (outcome.size === 0) return outcome;
  const failure = await patiently(process, (world, machine) => {
    const refusal = writeRaw(
      { world, machine, device },
      { start: seek, end: seek + outcome.size },
      shifted(data.extents, seek),
    );
    if (!refusal) probe(world, machine, device.name);
    return refusal;
  });
  return failure && isDirect ? { size: 0, error: new FileError(failure, path) } : outcome;
}

async function toFile(process: Process, path: string, data: Data, { seek, keepsRest }: Placing): Promise<Outcome> {
  (await openOutput(process, path, { append: keepsRest || seek > 0 })).close();
  const isText = data.extents.some(({ content }) => content.kind === 'bytes' && content.text.length > CHUNK);
  const available = isText ? charactersLeft(process.machine) : Number.POSITIVE_INFINITY;

  flushLogsBefore(process, data.size);
  return process.transact((_, machine) => {
    const file = writeFile(machine, path, '', { ...changing(process), append: true });
    if (!keepsRest) setLength(file, seek);
    const length = fileSize(file);
    const held = heldBytes(file);
    const reused = Math.max(0, held - seek);
    const outcome = fitted(data, Math.min(available, spaceLeft(machine, path) ?? FILE_MAX) + reused, path);
    const range = { start: seek, end: seek + outcome.size };
    const extents = within(shifted(data.extents, seek), range);
    const isImage =
      file.extents !== undefined ||
      seek > FILE_MAX ||
      extents.some(({ offset, content }) => offset !== seek || content.kind !== 'bytes');
    const taken = held + Math.max(0, outcome.size - reused);
    if (taken > CHUNK) reserve(machine, path, taken, changing(process));
    if (isImage) writeMedium(machine, path, range, extents);
    else {
      // Zeros behind all else aren't kept: the file is only said to be that long.
      const [written] = extents;
      const last = written?.content.kind === 'bytes' ? seek + byteLength(written.content.text) : 0;
      const end = Math.max(last, Math.min(range.end, byteLength(file.content)));
      const head = bytesAt(0, sliceBytes(file.content, 0, seek));
      file.content = joinAll([asBytes([...head, ...extents], { start: 0, end }), sliceBytes(file.content, end)]);
    }
    setLength(file, Math.max(length, range.end));
    return outcome;
  });
}
