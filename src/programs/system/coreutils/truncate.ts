import { fileSize, lookup, setLength, writeFile } from '../../../machine/files';
import { readQuantity } from '../../../machine/quantity';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { truncateSize } from '../../kit/size';
import { withOptions } from '../../options';
import { absolute, attempt, changing, complain, quoted, shellQuoted } from './common';

export const truncate: Program = (process) =>
  withOptions(
    process,
    optionList('-s, --size=VALUE', 'noCreate: -c, --no-create', '-r, --reference=VALUE'),
    async (options) => {
      const reference = options.value('reference');
      const model = reference === undefined ? undefined : lookup(process.machine, absolute(process, reference));
      if (reference !== undefined && !model) {
        await complain(process, `cannot stat ${shellQuoted(reference)}: No such file or directory`);
        return 1;
      }
      const size = options.value('size') ?? (model ? String(fileSize(model)) : undefined);
      if (!size) {
        await complain(process, `you must specify either ${quoted('--size')} or ${quoted('--reference')}`);
        await process.stderr.write("Try 'truncate --help' for more information.\n");
        return 1;
      }
      const bytes = readQuantity(size.replace(/^[-+<>/%]/, ''), truncateSize);
      if (bytes === undefined) {
        await complain(process, `Invalid number: ${quoted(size)}`);
        return 1;
      }
      let status = 0;
      for (const operand of options.operands) {
        const done = await attempt(process, `cannot open ${shellQuoted(operand)} for writing`, () =>
          process.transact((_, machine) => {
            const path = absolute(process, operand);
            const before = lookup(machine, path);
            if (!before && options.has('noCreate')) return;
            const old = before?.kind === 'file' ? before : undefined;
            const length = old ? fileSize(old) : 0;
            const wanted = size.startsWith('+')
              ? length + bytes
              : size.startsWith('-')
                ? Math.max(0, length - bytes)
                : bytes;
            setLength(writeFile(machine, path, '', { ...changing(process), append: true }), wanted);
          }),
        );
        if (!done) status = 1;
      }
      return status;
    },
  );
