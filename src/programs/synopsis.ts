import { entryOf } from '../kernel/records';

/** The parts of an option that `--help` shows. */
interface ShownOption {
  readonly short?: string;
  readonly long?: readonly string[];
  readonly value?: 'none' | 'required' | 'optional';
}

/** Synopsis lines of the programs of coreutils, as `--help` shows them after `Usage: NAME`. */
const SYNOPSES: Readonly<Record<string, readonly string[]>> = {
  arch: ['[OPTION]...'],
  basename: ['NAME [SUFFIX]', 'OPTION... NAME...'],
  cat: ['[OPTION]... [FILE]...'],
  chgrp: ['[OPTION]... GROUP FILE...', '[OPTION]... --reference=RFILE FILE...'],
  chmod: [
    '[OPTION]... MODE[,MODE]... FILE...',
    '[OPTION]... OCTAL-MODE FILE...',
    '[OPTION]... --reference=RFILE FILE...',
  ],
  chown: ['[OPTION]... [OWNER][:[GROUP]] FILE...', '[OPTION]... --reference=RFILE FILE...'],
  cp: ['[OPTION]... [-T] SOURCE DEST', '[OPTION]... SOURCE... DIRECTORY', '[OPTION]... -t DIRECTORY SOURCE...'],
  cut: ['OPTION... [FILE]...'],
  date: ['[OPTION]... [+FORMAT]', '[-u|--utc|--universal] [MMDDhhmm[[CC]YY][.ss]]'],
  dd: ['[OPERAND]...', 'OPTION'],
  df: ['[OPTION]... [FILE]...'],
  dirname: ['[OPTION] NAME...'],
  du: ['[OPTION]... [FILE]...', '[OPTION]... --files0-from=F'],
  env: ['[OPTION]... [-] [NAME=VALUE]... [COMMAND [ARG]...]'],
  expr: ['EXPRESSION', 'OPTION'],
  fmt: ['[-WIDTH] [OPTION]... [FILE]...'],
  groups: ['[OPTION]... [USERNAME]...'],
  head: ['[OPTION]... [FILE]...'],
  id: ['[OPTION]... [USER]...'],
  install: [
    '[OPTION]... [-T] SOURCE DEST',
    '[OPTION]... SOURCE... DIRECTORY',
    '[OPTION]... -t DIRECTORY SOURCE...',
    '[OPTION]... -d DIRECTORY...',
  ],
  ln: [
    '[OPTION]... [-T] TARGET LINK_NAME',
    '[OPTION]... TARGET',
    '[OPTION]... TARGET... DIRECTORY',
    '[OPTION]... -t DIRECTORY TARGET...',
  ],
  ls: ['[OPTION]... [FILE]...'],
  mkdir: ['[OPTION]... DIRECTORY...'],
  mktemp: ['[OPTION]... [TEMPLATE]'],
  mv: ['[OPTION]... [-T] SOURCE DEST', '[OPTION]... SOURCE... DIRECTORY', '[OPTION]... -t DIRECTORY SOURCE...'],
  nice: ['[OPTION] [COMMAND [ARG]...]'],
  nl: ['[OPTION]... [FILE]...'],
  nohup: ['COMMAND [ARG]...', 'OPTION'],
  nproc: ['[OPTION]...'],
  paste: ['[OPTION]... [FILE]...'],
  pr: ['[OPTION]... [FILE]...'],
  printenv: ['[OPTION]... [VARIABLE]...'],
  pwd: ['[OPTION]...'],
  readlink: ['[OPTION]... FILE...'],
  realpath: ['[OPTION]... FILE...'],
  rm: ['[OPTION]... [FILE]...'],
  rmdir: ['[OPTION]... DIRECTORY...'],
  seq: ['[OPTION]... LAST', '[OPTION]... FIRST LAST', '[OPTION]... FIRST INCREMENT LAST'],
  sleep: ['NUMBER[SUFFIX]...', 'OPTION'],
  sort: ['[OPTION]... [FILE]...', '[OPTION]... --files0-from=F'],
  stat: ['[OPTION]... FILE...'],
  stty: ['[-F DEVICE | --file=DEVICE] [SETTING]...'],
  tac: ['[OPTION]... [FILE]...'],
  tail: ['[OPTION]... [FILE]...'],
  tee: ['[OPTION]... [FILE]...'],
  timeout: ['[OPTION] DURATION COMMAND [ARG]...', '[OPTION]'],
  touch: ['[OPTION]... FILE...'],
  tr: ['[OPTION]... SET1 [SET2]'],
  truncate: ['OPTION... FILE...'],
  tty: ['[OPTION]...'],
  uname: ['[OPTION]...'],
  uniq: ['[OPTION]... [INPUT [OUTPUT]]'],
  wc: ['[OPTION]... [FILE]...', '[OPTION]... --files0-from=F'],
  who: ['[OPTION]... [ FILE | ARG1 ARG2 ]'],
  whoami: ['[OPTION]...'],
  yes: ['[STRING]...', 'OPTION'],
};

/** The output of `--help`: the synopsis, then the supported options. */
export function helpText(name: string, specs: readonly ShownOption[]): string {
  const [first = '[OPTION]...', ...others] = entryOf(SYNOPSES, name) ?? [];
  const lines = [`Usage: ${name} ${first}`, ...others.map((synopsis) => `  or:  ${name} ${synopsis}`), ''];
  for (const spec of specs) {
    const value = spec.value === 'required' ? '=VALUE' : spec.value === 'optional' ? '[=VALUE]' : '';
    const letters = [...(spec.short ?? '')].map((letter) => `-${letter}`);
    const words = (spec.long ?? []).map((word) => `--${word}${value}`);
    const indent = letters.length === 0 ? '      ' : '  ';
    lines.push(indent + [...letters, ...words].join(', '));
  }
  lines.push('      --help');
  if (entryOf(SYNOPSES, name)) lines.push('      --version');
  return `${lines.join('\n')}\n`;
}

/** The output of `--version`, or null for a program that is not listed in `SYNOPSES`. */
export function versionText(name: string): string | null {
  return entryOf(SYNOPSES, name) ? `${name} (GNU coreutils) 8.32\n` : null;
}
