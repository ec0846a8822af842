import { solutionsOf, type Task } from './task';

/**
 * What a command shows that its task calls for. A request fixes agents, addresses, ports, files and accounts. It leaves the
 * rest to the student, so there the whole sort is allowed.
 */
const SIGNS: readonly (readonly [RegExp, (match: RegExpMatchArray) => string[]])[] = [
  [/resource create \S+ \S*IPaddr[^;]* ip=([\w.:]+)/g, ([, address]) => [`address ${address}`]],
  [/resource create \S+ (?:\S+:)?([\w.@-]+)/g, ([, type]) => [`resource ${type}`]],
  [/stonith create /g, () => ['fence-device']],
  [/alert create /g, () => ['alert']],
  [/recipient add [^;]*value=([^\s;]+)/g, ([, file]) => [`recipient ${file}`]],
  [/(?:acl user create|usermod -a ?-?G \S*haclient\S*) ([\w.-]+)/g, ([, user]) => [`acl ${user}`]],
  [
    /usermod -a ?-?G (\S+) ([\w.-]+)/g,
    ([, groups = '', user]) => groups.split(',').map((group) => `group ${group} ${user}`),
  ],
  [/exportfs|clientspec=|\/etc\/exports/g, () => ['export', 'resource exportfs']],
  [/targetcli [^;]*create /g, () => ['target']],
  [/--add-(?:port|service)[= ]([\w/-]+)/g, ([, port]) => [`port ${port}`]],
  [/port port="?([\d-]+)"? protocol="?(\w+)/g, ([, port, protocol]) => [`port ${port}/${protocol}`]],
];

/** The entries of `mayAdd` that follow from a task's solutions, and from what its kind touches. */
export function askedAdditions(task: Task): string[] {
  const shown = solutionsOf(task)
    .flat()
    .flatMap(({ command }) => SIGNS.flatMap(([sign, entriesOf]) => [...command.matchAll(sign)].flatMap(entriesOf)));

  return task.kind.touches?.includes('fence-devices') ? [...shown, 'fence-device'] : shown;
}
