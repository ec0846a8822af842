/** What a script takes for granted: the options and settings in its commands, also in those that it hands to ssh. */

export interface Usage {
  readonly program: string;
  /** An option with its dashes, or the name of a parameter, property or variable. */
  readonly word: string;
  /** The word is written into a configuration file, rather than given to the program. */
  readonly isSetting?: true;
}

const TOKEN = /(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s;|&()'"\\])+|[;|&()\n]/gs;
const HEREDOC = /^(.*)<<-? *['"]?(\w+)['"]?(.*)\n([\s\S]*?)^\2$/gm;
const KEYWORD = /^(do|then|else|if|while|until|!|\{|\w+=.*)$/;

/** Programs that run another, and how many words their own options take. */
const WRAPPERS: Readonly<Record<string, RegExp>> = {
  ssh: /^(-[a-zA-Z] \S+ )*\S+ /,
  sshpass: /^-p \S+ /,
  su: /^(- )?\S+ -c /,
};

const unquoted = (word: string) =>
  word.replace(/'([^']*)'|"((?:\\.|[^"\\])*)"/gs, (_, single, double) => single ?? double.replaceAll('\\"', '"'));

/** Names before `=` or `: `, and the first words of the lines and statements of a file. */
function settingsIn(text: string, isWholeFile: boolean): string[] {
  const lines = text
    .replace(/\\+n/g, '\n')
    .replace(/\\+t/g, ' ')
    .replace(/\{\{.*?\}\}/g, 'X');
  const assigned = lines.match(/(?<![\w$.-])[A-Za-z][\w-]+(?= ?=|: )/g) ?? [];
  const leading = isWholeFile ? (lines.match(/(?<=(^|[{;])\s*<?)[A-Za-z][\w-]+(?= )/gm) ?? []) : [];
  return [...assigned, ...leading];
}

function usagesOf([name = '', ...raw]: readonly string[]): Usage[] {
  const program = name.replace(/.*\//, '');
  const words = raw.map(unquoted);
  const own =
    WRAPPERS[program]
      ?.exec(`${raw.join(' ')} `)?.[0]
      .trim()
      .split(' ').length ?? words.length;
  const inner = raw.length - own === 1 ? words.slice(own) : raw.slice(own);
  const given = words.slice(0, own);
  if (/^(echo|printf|sed)$/.test(program)) {
    const texts = given.some((word) => word.includes('/etc/')) ? given.filter((word) => !/^>*\/etc\//.test(word)) : [];
    return texts
      .flatMap((text) => settingsIn(text, program === 'printf'))
      .map((word) => ({ program, word, isSetting: true }));
  }
  // What curl sends is the web application's business.
  const named = given
    .filter((_, at) => program !== 'curl' || given[at - 1] !== '-d')
    // To nmcli, `-ipv4.addresses` is a property from which a value is removed.
    .filter((word) => program !== 'nmcli' || !/^-\w+\./.test(word))
    .flatMap((word) => /^--[a-z][\w-]+|^-[a-zA-Z]|^[A-Za-z][\w-]*(?==)/.exec(word)?.[0] ?? []);
  return [...named.map((word) => ({ program, word })), ...usagesIn(inner.join(' '))];
}

export function usagesIn(script: string): Usage[] {
  const usages: Usage[] = [];
  const text = script
    .replace(HEREDOC, (_, before: string, _mark, after: string, body: string) => {
      const words = `${before}${after}`.includes('/etc/') ? settingsIn(body, true) : [];
      usages.push(...words.map((word) => ({ program: 'cat', word, isSetting: true as const })));
      return before + after;
    })
    .replace(/^# .*|^\S+[#$] |\\\n/gm, '');
  let command: string[] = [];
  for (const token of [...(text.match(TOKEN) ?? []), ';']) {
    if (/^[;|&()\n]$/.test(token)) {
      if (command.length > 0) usages.push(...usagesOf(command));
      command = [];
    } else if (command.length > 0 || !KEYWORD.test(token)) command.push(token);
  }
  return usages;
}
