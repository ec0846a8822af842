import type { Dialect, InvalidOption } from './options';

const isLong = ({ option }: InvalidOption) => option.startsWith('--');
const letterOf = ({ option }: InvalidOption) => option.slice(1);
const withUsage = (program: string, said: string, usage: string) => `${program}: ${said}\n${usage}`;

/** GNU getopt_long, used by most programs written in C. */
export const getopt: Dialect = {
  names: 'unique',
  status: 1,
  complaint: withUsage,
  say: (mistake) => {
    const { kind, option, word, candidates = [] } = mistake;
    switch (kind) {
      case 'unknown':
        return isLong(mistake) ? `unrecognized option '${word}'` : `invalid option -- '${letterOf(mistake)}'`;
      case 'ambiguous':
        return `option '${word}' is ambiguous; possibilities:${candidates.map((name) => ` '${name}'`).join('')}`;
      case 'missing':
        return isLong(mistake)
          ? `option '${option}' requires an argument`
          : `option requires an argument -- '${letterOf(mistake)}'`;
      case 'unwanted':
        return `option '${option}' doesn't allow an argument`;
      case 'excluded':
        return `option '${option}' can't be used with ${mistake.value}`;
    }
  },
};

/** BSD getopt, used by OpenSSH. It has short options only. */
export const bsd: Dialect = {
  names: 'whole',
  status: 1,
  complaint: (_program, said, usage) => `${said}\n${usage}`,
  say: (mistake) =>
    `${mistake.kind === 'missing' ? 'option requires an argument' : 'unknown option'} -- ${isLong(mistake) ? '-' : letterOf(mistake)}`,
};

/** GLib's GOptionContext as Pacemaker's tools use it: they split combined letters before parsing. */
export const glib: Dialect = {
  names: 'whole',
  ignoresValues: true,
  optionalNext: true,
  status: 64,
  complaint: (program, said) => `${program}: ${said}\n`,
  say: (mistake) =>
    mistake.kind === 'missing'
      ? `Missing argument for ${mistake.option}`
      : `Unknown option ${isLong(mistake) ? mistake.word : mistake.option}`,
};

/** popt, used by rpm and many Red Hat tools. */
export const popt: Dialect = {
  names: 'whole',
  status: 1,
  complaint: withUsage,
  say: (mistake) =>
    `${isLong(mistake) ? mistake.word : mistake.option}: ${mistake.kind === 'missing' ? 'missing argument' : 'unknown option'}`,
};

/** Python's argparse. */
export const argparse: Dialect = {
  names: 'unique',
  optionalNext: true,
  rejectsOptionAsValue: true,
  collectsUnknown: true,
  // Observed: -1, -1.5 and -.5 are operands, but -1. and -1e3 are options.
  operand: /^-(?:\d*\.)?\d+$/,
  status: 2,
  complaint: (program, said, usage) => `${usage}${program}: error: ${said}\n`,
  say: ({ kind, word, candidates = [], names = [], value }) => {
    switch (kind) {
      case 'unknown':
        return `unrecognized arguments: ${word}`;
      case 'ambiguous':
        return `ambiguous option: ${word} could match ${candidates.join(', ')}`;
      case 'missing':
        return `argument ${names.join('/')}: expected one argument`;
      case 'unwanted':
        return `argument ${names.join('/')}: ignored explicit argument '${value}'`;
      case 'excluded':
        return `argument ${names.join('/')}: not allowed with argument ${value}`;
    }
  },
};

/** Python's getopt module. */
export const pythonGetopt: Dialect = {
  names: 'unique',
  status: 1,
  complaint: withUsage,
  say: ({ kind, option, value }) => {
    switch (kind) {
      case 'unknown':
        return `option ${option} not recognized`;
      case 'ambiguous':
        return `option ${option} not a unique prefix`;
      case 'missing':
        return `option ${option} requires argument`;
      case 'unwanted':
        return `option ${option} must not have an argument`;
      case 'excluded':
        return `option ${option} can't be used with ${value}`;
    }
  },
};
