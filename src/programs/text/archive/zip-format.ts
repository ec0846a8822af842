import { Inflate } from 'fflate';
import { bytesOf, textOf } from '../../../machine/bytes';
import { FileError, readFile } from '../../../machine/files';
import { holding } from '../../../shell/memory';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { inflated } from '../../kit/inflate';
import { letters, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { absolute } from '../../system/coreutils/common';

export interface Member {
  readonly bytes: Uint8Array;
  readonly mode: number;
  /** `2023-05-08T10:00`, in no time zone. */
  readonly time: string;
  readonly deflated: boolean;
}

const END_RECORD = 22;

/** By the central directory, which has the modes and times that fflate's reader leaves out. */
export function membersOf(process: Process, name: string): Map<string, Member> {
  const bytes = bytesOf(readFile(process.machine, absolute(process, name), process.credentials));
  const number = (at: number, size: number) =>
    bytes.subarray(at, at + size).reduceRight((sum, byte) => sum * 256 + byte, 0);
  const end = bytes.length - END_RECORD;
  if (number(end, 4) !== 0x06054b50) refuse(`[${name}]\n  End-of-central-directory signature not found.`, 9);
  const members = new Map<string, Member>();
  let size = 0;
  for (let at = number(end + 16, 4); number(at, 4) === 0x02014b50;) {
    const [header, length, stamp, deflated] = [
      number(at + 42, 4),
      number(at + 28, 2),
      number(at + 12, 4),
      number(at + 10, 2) > 0,
    ];
    const data = bytes
      .subarray(header + 30 + number(header + 26, 2) + number(header + 28, 2))
      .subarray(0, number(at + 20, 4));
    const part = (shift: number, mask: number) => String((stamp >>> shift) & mask).padStart(2, '0');
    const time = `${1980 + (stamp >>> 25)}-${part(21, 15)}-${part(16, 31)}T${part(11, 31)}:${part(5, 63)}`;
    const content = deflated ? inflated(new Inflate(), data) : data;
    size = holding(size + content.length);
    members.set(textOf(bytes.subarray(at + 46, at + 46 + length)), {
      bytes: content,
      mode: number(at + 40, 2),
      time,
      deflated,
    });
    at += 46 + length + number(at + 30, 2) + number(at + 32, 2);
  }
  return members;
}

type Run = (
  process: Process,
  given: ParsedArgs,
  archive: string,
  say: (line: string) => Promise<void>,
) => Promise<void>;

export function zipTool(name: string, options: string, usage: string, run: Run) {
  return program({ options: letters(options), usage: `${usage}\n`, status: 10 }, async (process, given) => {
    const typed = given.operands.shift() ?? refuse(usage, 10);
    const say = async (line: string) =>
      given.has('q') || given.has('p') ? undefined : process.stdout.write(`${line}\n`);
    try {
      await run(process, given, /\.[^/]*$/.test(typed) ? typed : `${typed}.zip`, say);
    } catch (error) {
      if (error instanceof FileError) refuse(`${name} I/O error: ${error.path}: ${error.text}`, 15);
      // fflate's errors have a number, and no class of their own.
      if (error instanceof Error && 'code' in error) refuse(`${name} error: ${error.message}`, 2);
      throw error;
    }
  });
}
