/** How many words after a program's name say what it is to do. */
const VERBS: ReadonlyMap<string, RegExp> = new Map([
  [
    'pcs',
    /^(cluster (node|link)|acl (role|user)|alert recipient|booth ticket|quorum device|resource (defaults|group)|stonith (sbd|level)|constraint colocation) [a-z-]+|^[a-z-]+( [a-z-]+)?/,
  ],
  ['crm', /(?<=^| )[a-z]+( [a-z_]+)?/],
  ['nmcli', /^[a-z]+ [a-z]+/],
  ['iscsiadm', /^-m [a-z]+/],
  ['targetcli', /^saveconfig/],
  ...['dnf', 'drbdadm', 'hostnamectl', 'systemctl', 'virsh'].map((name) => [name, /(?<=^| )[a-z][\w-]*/] as const),
]);

/** Their arguments are the whole point, so having run one says nothing about the next. */
const LITERAL = /^(sed|awk|echo|printf|cat|su|ssh|psql|mysql|for|while|create|cd|targetcli|[^a-z].*)$|\//;
/** Options, the names of parameters, and agents. */
const SYNTAX = /(?<= )(--?[a-zA-Z][\w-]*|[\w.-]+(?==)|(ocf|systemd):\S+|fence_\w+|[A-Z]\w+|[a-z\d]+\.[a-z-]+(?= ))/g;

const simpleCommands = (text: string): string[] =>
  text
    .split(/\n|;\s|&&|\s\|\s/)
    .map((command) => command.trim().replace(/^(do|then) /, ''))
    .filter((command) => !/^(sleep |done$|$)/.test(command));

function nameOf(command: string): string {
  const [program = '', ...words] = command.split(/\s+/);
  return `${program} ${VERBS.get(program)?.exec(words.join(' '))?.[0] ?? ''}`.trim();
}

/** What someone must have met before to type this unaided: each command, and each of its options. */
export const partsOf = (text: string): string[] =>
  simpleCommands(text).flatMap((command) => {
    const name = nameOf(command);
    if (LITERAL.test(name)) return command;
    return [name, ...(command.match(SYNTAX) ?? []).map((word) => `${name} ${word}`)];
  });

const blanked = (word: string) => word.replace(/(?<=[a-z].*)[a-z]/g, '_');

/** A practised command with its verb and its long options cut down to their first letters. The values stay. */
export function withBlanks(text: string): string {
  // The lines of a here-document are no commands.
  if (text.includes('<<')) return text;

  return simpleCommands(text).reduce((result, command) => {
    const name = nameOf(command);
    if (LITERAL.test(name)) return result;

    const verb = name.split(' ').slice(1).at(-1);
    const words = command.split(' ');
    const shown = words.map((word, at) =>
      at === words.indexOf(verb ?? '', 1) ? blanked(word) : word.replace(/^--[a-z-]+/, blanked),
    );
    return result.replace(command, () => shown.join(' '));
  }, text);
}

/** The commands that a solution uses, without their arguments. None if it only writes a file, whose text is the task. */
export function outlineOf(texts: readonly string[]): string[] {
  const withoutInput = texts.join('\n').replace(/<<-?\s*'?(\w+)'?(.*)\n[\s\S]*?\n\1$/gm, '$2');
  const names = simpleCommands(withoutInput).map((command) =>
    nameOf(command.replace(/^ssh \S+ ['"]|^sshpass -p \S+ |^\S*\/\S* (?=create)/, '')),
  );
  const outline = [...new Set(names)].filter((name) => /^[a-z][\w .-]*$/.test(name) && !/^(for|cd|exit)$/.test(name));
  return outline.every((name) => /^(cat|echo|printf)$/.test(name)) ? [] : outline;
}
