import { listDirectory, lookup, readFileIfThere, writeFile } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';

/** `sysctl [-w] NAME[=VALUE]…`, `-a`, `-p`. */
export const sysctl: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-a, -A, -X, --all',
      harmless('-w, --write'),
      '-p, -f, --load[=VALUE]',
      '-n, --values',
      '--system',
      '-q, --quiet',
      unsimulated('-e, --ignore'),
    ),
    async (options) => {
      if (options.has('all')) {
        for (const name of allSettings(process, '/proc/sys'))
          await process.stdout.write(settingLine(process, name, options.has('values')));
        return 0;
      }
      let wanted = options.operands;
      if (options.has('load') || options.has('system')) {
        const files = options.operands.length > 0 ? options.operands : [options.value('load') ?? '/etc/sysctl.conf'];
        if (options.has('system') && lookup(process.machine, '/etc/sysctl.d')?.kind === 'directory') {
          files.unshift(...listDirectory(process.machine, '/etc/sysctl.d').map((name) => `/etc/sysctl.d/${name}`));
        }
        wanted = [];
        for (const file of files) {
          const text = readFileIfThere(process.machine, file);
          if (text === undefined) {
            await process.stderr.write(`sysctl: cannot open "${file}": No such file or directory\n`);
            return 255;
          }
          wanted.push(
            ...text
              .split('\n')
              .map((line) => line.trim())
              .filter((line) => /^[^#;].*=/.test(line))
              .map((line) => line.replace(/\s*=\s*/, '=')),
          );
        }
      }
      if (wanted.length === 0 && !options.has('load') && !options.has('system')) {
        await process.stderr.write('\nUsage:\n sysctl [options] [variable[=value] ...]\n');
        return 1;
      }
      let status = 0;
      for (const operand of wanted)
        status = (await oneSetting(process, operand, options.has('values'), options.has('quiet'))) || status;
      return status;
    },
  );

function settingPath(name: string): string {
  return `/proc/sys/${name.includes('/') ? name : name.replaceAll('.', '/')}`;
}

function settingLine(process: Process, name: string, valuesOnly: boolean): string {
  const value = (readFileIfThere(process.machine, settingPath(name)) ?? '').replace(/\n$/, '');
  return valuesOnly ? `${value}\n` : `${name} = ${value}\n`;
}

function allSettings(process: Process, folder: string): string[] {
  const inode = lookup(process.machine, folder);
  if (inode?.kind !== 'directory') return [];
  return Object.keys(inode.entries)
    .sort()
    .flatMap((entry) => {
      const path = `${folder}/${entry}`;
      return lookup(process.machine, path)?.kind === 'directory'
        ? allSettings(process, path)
        : [path.slice('/proc/sys/'.length).replaceAll('/', '.')];
    });
}

async function oneSetting(process: Process, operand: string, valuesOnly: boolean, quiet: boolean): Promise<number> {
  const equals = operand.indexOf('=');
  const name = (equals < 0 ? operand : operand.slice(0, equals)).trim();
  const path = settingPath(name);
  const inode = lookup(process.machine, path);
  if (!inode) {
    await process.stderr.write(`sysctl: cannot stat ${path}: No such file or directory\n`);
    return 255;
  }
  if (inode.kind !== 'file') return 0;
  if (equals < 0) {
    await process.stdout.write(settingLine(process, name, valuesOnly));
    return 0;
  }
  if (process.credentials.uid !== 0) {
    await process.stderr.write(`sysctl: permission denied on key "${name}"\n`);
    return 255;
  }
  const value = operand
    .slice(equals + 1)
    .trim()
    .replace(/^(["'])(.*)\1$/, '$2');
  process.transact((world, machine) => {
    writeFile(machine, path, `${value}\n`, { time: world.epoch + world.now });
    if (path === '/proc/sys/kernel/hostname') machine.hostname = value;
  });
  if (!quiet) await process.stdout.write(settingLine(process, name, valuesOnly));
  return 0;
}
