import { holding } from '../../memory';
import type { Shell } from '../shell';
import { asArray, ReadonlyError } from '../variables';

export async function mapfile(shell: Shell, args: readonly string[]): Promise<number> {
  let strip = false;
  let delimiter = '\n';
  let count = 0;
  let origin: number | null = null;
  let skip = 0;
  let fd = 0;
  const names: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    if (arg === '-t') strip = true;
    else if (/^-[dnOsuCc]/.test(arg)) {
      const value = arg.length > 2 ? arg.slice(2) : (args[++i] ?? '');
      if (arg[1] === 'd') delimiter = value === '' ? '\0' : (value[0] as string);
      else if (arg[1] === 'n') count = Number(value);
      else if (arg[1] === 'O') origin = Number(value);
      else if (arg[1] === 's') skip = Number(value);
      else if (arg[1] === 'u') fd = Number(value);
    } else if (arg.startsWith('-')) {
      await shell.error(`mapfile: ${arg.slice(0, 2)}: invalid option`);
      await shell.writeError(
        'mapfile: usage: mapfile [-d delim] [-n count] [-O origin] [-s count] [-t] [-u fd] [-C callback] [-c quantum] [array]\n',
      );
      return 2;
    } else names.push(arg);
  }
  const file = shell.running.fds.get(fd);
  if (!file) return 1;
  const variable = shell.vars.ensure(names[0] ?? 'MAPFILE');
  if (variable.readonly) throw new ReadonlyError(names[0] ?? 'MAPFILE');
  if (origin === null) variable.value = { kind: 'indexed', items: new Map() };
  const array = asArray(variable);
  if (array.kind !== 'indexed') return 1;
  let index = origin ?? 0;
  let taken = 0;
  let line = '';
  const keep = (text: string) => {
    if (skip > 0) {
      skip--;
      return;
    }
    array.items.set(index++, strip && text.endsWith(delimiter) ? text.slice(0, -1) : text);
    taken++;
  };
  for (let size = 0; count === 0 || taken < count;) {
    const part = await file.read(shell.process, { delimiter });
    if (part === null) {
      if (line !== '') keep(line);
      break;
    }
    line += part;
    size = holding(size + part.length);
    if (!part.endsWith(delimiter)) continue;
    keep(line);
    line = '';
  }
  return 0;
}
