import { bytesOf } from '../../../machine/bytes';
import { digests } from '../../../machine/digests';
import type { Process, Program, ProgramTable } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { programName } from '../../kit/program';
import { withOptions } from '../../options';
import { complain, eachOperand, linesOf, openText, quoted, wrongCall } from '../../system/coreutils/common';
import { base32, base64 } from './base';

const sumOptions = optionList(
  '-b, --binary',
  '-c, --check',
  '-t, --text',
  '--tag',
  'zero: -z, --zero',
  'missing: --ignore-missing',
  '--quiet',
  '--status',
  '--strict',
  '-w, --warn',
);

const digestProgram: Program = (process) =>
  withOptions(process, sumOptions, async (options) => {
    const name = programName(process);
    const digest = digests[name] as (bytes: Uint8Array) => string;
    if (options.has('check')) return check(process, digest, options);
    const only = (['quiet', 'status', 'strict', 'warn', 'missing'] as const).find((key) => options.has(key));
    if (only !== undefined) {
      const long = only === 'missing' ? 'ignore-missing' : only;
      return wrongCall(process, `the --${long} option is meaningful only when verifying checksums`);
    }
    const end = options.has('zero') ? '\0' : '\n';
    return eachOperand(process, options.operands, async (input, file) => {
      const sum = digest(bytesOf(await input.readAll()));
      const tag = name.replace('sum', '').toUpperCase();
      await process.stdout.write(
        options.has('tag')
          ? `${tag} (${file}) = ${sum}${end}`
          : `${sum} ${options.has('binary') ? '*' : ' '}${file}${end}`,
      );
    });
  });

/** Verifies the sums that files list. */
async function check(
  process: Process,
  digest: (bytes: Uint8Array) => string,
  options: { operands: readonly string[]; has(key: 'quiet' | 'status' | 'missing' | 'strict'): boolean },
): Promise<number> {
  const size = digest(new Uint8Array()).length;
  let status = 0;
  for (const list of options.operands.length === 0 ? ['-'] : options.operands) {
    const text = await openText(process, list);
    if (text === undefined) {
      status = 1;
      continue;
    }
    const counts = { proper: 0, improper: 0, unread: 0, wrong: 0 };
    for (const line of linesOf(text)) {
      const plain = /^\\?([\da-f]+) [ *](.+)$/i.exec(line);
      const tagged = /^[A-Z\d-]+ \((.+)\) = ([\da-f]+)$/i.exec(line);
      const [sum, file] = plain ? [plain[1], plain[2]] : [tagged?.[2], tagged?.[1]];
      if (sum?.length !== size || file === undefined) {
        counts.improper++;
        continue;
      }
      counts.proper++;
      const found = await openText(process, file);
      if (found === undefined) {
        counts.unread++;
        if (!options.has('status')) await process.stdout.write(`${file}: FAILED open or read\n`);
        continue;
      }
      const isSame = digest(bytesOf(found)) === sum.toLowerCase();
      if (!isSame) counts.wrong++;
      if (!options.has('status') && !(isSame && options.has('quiet')))
        await process.stdout.write(`${file}: ${isSame ? 'OK' : 'FAILED'}\n`);
    }
    if (counts.proper === 0) {
      await complain(process, `${list}: no properly formatted checksum lines found`);
      status = 1;
      continue;
    }
    if (counts.unread + counts.wrong > 0) status = 1;
    if (options.has('status')) continue;
    const warn = async (count: number, one: string, several: string) => {
      if (count > 0) await complain(process, `WARNING: ${count} ${count === 1 ? one : several}`);
    };
    await warn(counts.improper, 'line is improperly formatted', 'lines are improperly formatted');
    await warn(counts.unread, 'listed file could not be read', 'listed files could not be read');
    await warn(counts.wrong, 'computed checksum did NOT match', 'computed checksums did NOT match');
  }
  return status;
}

/** POSIX's checksum: a CRC over the bytes and their number. */
const cksum: Program = (process) =>
  withOptions(process, [], async (options) =>
    eachOperand(process, options.operands, async (input, file) => {
      const bytes = bytesOf(await input.readAll());
      let crc = 0;
      const add = (byte: number) => {
        crc ^= byte << 24;
        for (let bit = 0; bit < 8; bit++) crc = crc < 0 ? (crc << 1) ^ 0x04c11db7 : crc << 1;
      };
      for (const byte of bytes) add(byte);
      for (let rest = bytes.length; rest > 0; rest = Math.floor(rest / 256)) add(rest & 0xff);
      await process.stdout.write(`${~crc >>> 0} ${bytes.length}${options.operands.length === 0 ? '' : ` ${file}`}\n`);
    }),
  );

/** BSD's checksum, or with -s System V's. */
const sum: Program = (process) =>
  withOptions(process, optionList('bsd: -r', 'sysv: -s, --sysv'), async (options) =>
    eachOperand(process, options.operands, async (input, file) => {
      const bytes = bytesOf(await input.readAll());
      const name = options.operands.length === 0 ? '' : ` ${file}`;
      if (options.has('sysv')) {
        const total = bytes.reduce((all, byte) => all + byte, 0);
        const folded = (total & 0xffff) + (Math.floor(total / 65536) & 0xffff);
        const shown = (folded & 0xffff) + (folded >>> 16);
        await process.stdout.write(`${shown} ${Math.ceil(bytes.length / 512)}${name}\n`);
        return;
      }
      const turned = bytes.reduce((all, byte) => (((all >> 1) | ((all & 1) << 15)) + byte) & 0xffff, 0);
      const blocks = String(Math.ceil(bytes.length / 1024)).padStart(5);
      await process.stdout.write(`${String(turned).padStart(5, '0')} ${blocks}${name}\n`);
    }),
  );

/** `base64`, `base32`: there and back. */
const encoder =
  (encode: (bytes: Uint8Array) => string, decode: (text: string) => { text: string; isWhole: boolean }): Program =>
  (process) =>
    withOptions(
      process,
      optionList('-d, --decode', 'ignore: -i, --ignore-garbage', '-w, --wrap=VALUE'),
      async (options) => {
        const [file, extra] = options.operands;
        if (extra !== undefined) return wrongCall(process, `extra operand ${quoted(extra)}`);
        const width = options.value('wrap') ?? '76';
        if (!/^\d+$/.test(width)) {
          await complain(process, `invalid wrap size: ${quoted(width)}`);
          return 1;
        }
        let status = 0;
        const opened = await eachOperand(process, file === undefined ? [] : [file], async (input) => {
          const text = await input.readAll();
          if (options.has('decode')) {
            const decoded = decode(
              options.has('ignore') ? text.replace(/[^A-Za-z0-9+/=]/g, '') : text.replaceAll('\n', ''),
            );
            await process.stdout.write(decoded.text);
            if (!decoded.isWhole) {
              await complain(process, 'invalid input');
              status = 1;
            }
            return;
          }
          const encoded = encode(bytesOf(text));
          const columns = Number(width);
          await process.stdout.write(
            columns === 0 ? encoded : encoded.replace(new RegExp(`.{1,${columns}}`, 'g'), '$&\n'),
          );
        });
        return opened || status;
      },
    );

export const programs: ProgramTable = {
  base32: encoder(base32.encode, base32.decode),
  base64: encoder(base64.encode, base64.decode),
  cksum,
  sum,
  ...Object.fromEntries(Object.keys(digests).map((name) => [name, digestProgram])),
};
