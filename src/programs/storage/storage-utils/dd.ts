import { entryOf, setEntry } from '../../../kernel/records';
import { exists, FileError, fileSize, peekInode, volumeAt } from '../../../machine/files';
import { readQuantity } from '../../../machine/quantity';
import type { Process, Program } from '../../../shell/process';
import { fsync } from '../../../storage/fsync';
import { failWith } from '../../kit/errors';
import { ownSyntax } from '../../kit/own-syntax';
import { program } from '../../kit/program';
import { headCount } from '../../kit/size';
import { gnu } from '../../options';
import { absolute, complain, quoted, wrongCall } from '../../system/coreutils/common';
import { awaitSlowDisk, patiently } from './access';
import { type Data, holdOutput, type Outcome, put, take } from './dd-ends';

const OPERANDS = ['bs', 'cbs', 'conv', 'count', 'ibs', 'if', 'iflag', 'obs', 'of', 'oflag', 'seek', 'skip', 'status'];
const CONVERSIONS = ['ucase', 'lcase', 'notrunc', 'sync', 'fsync', 'fdatasync', 'noerror', 'excl', 'nocreat', 'swab'];
const FLAGS = (
  'append binary count_bytes direct directory dsync fullblock noatime nocache noctty nofollow nonblock seek_bytes ' +
  'skip_bytes sync text'
).split(' ');
/** The operands that take words: what dd calls such a word, and the ones it knows. */
const WORD_LISTS: readonly (readonly [key: string, kind: string, known: readonly string[]])[] = [
  ['conv', 'conversion', CONVERSIONS],
  ['iflag', 'input flag', FLAGS],
  ['oflag', 'output flag', FLAGS.filter((flag) => flag !== 'fullblock')],
  ['status', 'status level', ['none', 'noxfer', 'progress']],
];
const OPPOSITES = [
  ['lcase', 'ucase'],
  ['excl', 'nocreat'],
];

/** dd: blocks from here to there. */
export const dd: Program = ownSyntax(
  {
    works: `bs count ibs if obs of seek skip status conv=excl conv=fdatasync conv=fsync conv=lcase conv=nocreat
      conv=notrunc conv=swab conv=sync conv=ucase oflag=append`,
    harmless: 'conv=sparse',
    unsimulated: 'cbs',
    refused: 'conv=ascii conv=block conv=ebcdic conv=ibm conv=unblock',
  },
  async (process, words, admit) => {
    const given: Record<string, string> = {};
    for (const word of words) {
      const [, key = '', value = ''] = /^([a-z]+)=(.*)$/s.exec(word) ?? [];
      if (word === '--help' || word === '--version') return program(gnu([]), async () => 0)(process);
      if (!OPERANDS.includes(key)) return wrongCall(process, `unrecognized operand ${quoted(word)}`);
      admit(key);
      setEntry(given, key, value);
    }
    for (const [key, kind, known] of WORD_LISTS) {
      const unknown = entryOf(given, key)
        ?.split(',')
        .find((word) => !admit(`${key}=${word}`) && !known.includes(word));
      if (unknown !== undefined) return wrongCall(process, `invalid ${kind}: ${quoted(unknown)}`);
    }
    const conversions = given.conv?.split(',') ?? [];
    const clash = OPPOSITES.find((pair) => pair.every((name) => conversions.includes(name)));
    if (clash) return complain(process, `cannot combine ${clash.join(' and ')}`);
    const sizes: Record<string, number> = {};
    for (const key of ['bs', 'ibs', 'obs', 'count', 'skip', 'seek']) {
      const text = entryOf(given, key);
      if (text === undefined) continue;
      const factors = text.split('x').map((part) => readQuantity(part, headCount));
      if (factors.some((factor) => factor === undefined) || text === '')
        return complain(process, `invalid number: ${quoted(text)}`);
      setEntry(
        sizes,
        key,
        factors.reduce<number>((product, factor) => product * (factor ?? 0), 1),
      );
    }
    const block = sizes.bs ?? sizes.ibs ?? 512;
    const out = sizes.bs ?? sizes.obs ?? 512;
    if (block === 0 || out === 0) return complain(process, `invalid number: ${quoted('0')}`);
    const started = process.world.now;
    const inBytes = (given.iflag ?? '').includes('_bytes');
    const limit = sizes.count === undefined ? Number.POSITIVE_INFINITY : sizes.count * (inBytes ? 1 : block);
    const skip = (sizes.skip ?? 0) * (inBytes ? 1 : block);
    const isDirect = /direct|sync/.test(given.oflag ?? '') || conversions.some((name) => /^f(data)?sync$/.test(name));
    const readsDirectly = /direct\b/.test(given.iflag ?? '');
    let opening = given.if;
    const openTarget = async () => {
      opening = given.of;
      if (opening === undefined) return;
      const isThere = exists(process.machine, absolute(process, opening));
      if (conversions.includes(isThere ? 'excl' : 'nocreat'))
        throw new FileError(isThere ? 'EEXIST' : 'ENOENT', opening);
      await holdOutput(process, opening);
    };
    let read: Data & Outcome;
    let outcome: Outcome;
    try {
      // Standard input is open already, and may keep dd waiting with its output open.
      if (given.if === undefined) await openTarget();
      read = await take(process, given.if, skip, limit, readsDirectly);
      if (given.if !== undefined) await openTarget();
      const keepsRest = conversions.includes('notrunc');
      const old = opening === undefined ? undefined : peekInode(process.machine, absolute(process, opening));
      const appends = keepsRest && given.oflag?.split(',').includes('append') && old?.kind === 'file';
      const placing = { seek: appends ? fileSize(old) : (sizes.seek ?? 0) * out, keepsRest, isDirect };
      outcome = await put(process, given.of, converted(read, conversions, block), placing);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return complain(process, `failed to open '${opening}': ${error.text}`);
    }
    if (isDirect || readsDirectly) await awaitSlowDisk(process);
    if (isDirect && given.of !== undefined) outcome = (await syncFailure(process, given.of)) ?? outcome;
    if (read.error) await complain(process, `error reading '${given.if ?? 'standard input'}': ${read.error.text}`);
    if (outcome.error)
      await complain(
        process,
        `${given.bs ? 'error writing' : 'writing to'} '${given.of ?? 'standard output'}': ${outcome.error.text}`,
      );
    const status = read.error || outcome.error ? 1 : 0;
    if (given.status === 'none') return status;
    const written = outcome.size;
    // The block that failed was read, and doesn't count as written.
    const [taken, passed] = outcome.error
      ? [Math.min(read.size, written - (written % block) + block), written - (written % out)]
      : [read.size, written];
    const records = (of: number, unit: number) => `${Math.floor(of / unit)}+${of % unit > 0 ? 1 : 0}`;
    await process.stderr.write(`${records(taken, block)} records in\n${records(passed, out)} records out\n`);
    if (given.status === 'noxfer') return status;
    // A disk of these machines takes some 200 MB a second.
    await process.sleep(written / 200_000);
    const seconds = Math.max(0.0001, (process.world.now - started) / 1000);
    const speed =
      written === 0 ? '0.0 kB/s' : `${inUnits(written / seconds, 1000, ['B', 'kB', 'MB', 'GB', 'TB'], 100)}/s`;
    const human = written < 1000 ? '' : ` (${sizesOf(written)})`;
    return failWith(process, `${written} bytes${human} copied, ${Number(seconds.toPrecision(6))} s, ${speed}`, status);
  },
);

function converted({ size, extents }: Data, conversions: readonly string[], block: number): Data {
  const convert = (text: string) => {
    const swapped = conversions.includes('swab') ? text.replace(/(.)(.)/gs, '$2$1') : text;
    if (conversions.includes('ucase')) return swapped.replace(/[a-z]+/g, (letters) => letters.toUpperCase());
    return conversions.includes('lcase') ? swapped.replace(/[A-Z]+/g, (letters) => letters.toLowerCase()) : swapped;
  };
  return {
    size: conversions.includes('sync') ? Math.ceil(size / block) * block : size,
    extents: extents.map(({ offset, content }) => ({
      offset,
      content: content.kind === 'bytes' ? { ...content, text: convert(content.text) } : content,
    })),
  };
}

/** Waits until a file is on its disk. */
async function syncFailure(process: Process, file: string): Promise<Outcome | undefined> {
  const id = volumeAt(process.machine, absolute(process, file))?.id;
  await patiently(process, (world, machine) => fsync(world, machine, absolute(process, file)));

  const hasFailed = Object.values(process.machine.volumes ?? {}).some((volume) => volume.id === id && volume.failure);
  return hasFailed ? { size: 0, error: new FileError('EIO', file) } : undefined;
}

/** `5.2 MB, 5.0 MiB`; below 1024 bytes one of them says it all. */
function sizesOf(bytes: number): string {
  const decimal = inUnits(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB'], 10);
  return bytes < 1024 ? decimal : `${decimal}, ${inUnits(bytes, 1024, ['B', 'KiB', 'MiB', 'GiB', 'TiB'], 10)}`;
}

/** Numbers below `precise` have a decimal. */
function inUnits(bytes: number, base: number, units: readonly string[], precise: number): string {
  let value = bytes;
  let unit = 0;
  while (value >= base && unit < units.length - 1) {
    value /= base;
    unit++;
  }
  return `${value < precise - 0.05 && unit > 0 ? value.toFixed(1) : Math.round(value)} ${units[unit]}`;
}
