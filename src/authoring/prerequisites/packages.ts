/** The packages and repositories that an exercise uses without installing them. */
import { memoize } from '../../kernel/memoize';
import { VIRTUALIZATION } from '../../lab/worlds/course-machines';
import { makeMachine } from '../../machine/image';
import { catalogue, packagesFor } from '../../machine/packages/catalogue';
import { closure } from '../../machine/packages/install';
import type { Package } from '../../machine/packages/package';
import { captures, unique } from '../patterns';
import { pcsMachines, usesTool } from './cluster';
import { onEach, type Prerequisite, readyMachines, type Setting } from './prerequisite';

/** What resource agents start, where their names don't tell. */
const OF_AGENTS = new Map([
  ['apache', ['httpd']],
  ['mysql', ['mariadb-server']],
  ['pgsql', ['postgresql-server']],
  ['nfsserver', ['nfs-utils']],
  ['exportfs', ['nfs-utils']],
  ['controld', ['dlm']],
  ['iSCSITarget', ['targetcli']],
  ['drbd', ['kmod-drbd9x', 'drbd9x-utils']],
]);

/** Commands that need a package on every node, or only where they are typed. */
const OF_COMMANDS: readonly (readonly [command: RegExp, name: string, where: 'nodes' | 'here'])[] = [
  [/pcs quorum device add/, 'corosync-qdevice', 'nodes'],
  [/pcs stonith sbd/, 'sbd', 'nodes'],
  [/fstype=\W?gfs2/, 'gfs2-utils', 'nodes'],
  [/pcs qdevice/, 'corosync-qnetd', 'here'],
  [/\bdrbdadm /, 'kmod-drbd9x', 'here'],
  [/\/etc\/(httpd|apache2)\/|> ?\/var\/www\/html/, 'httpd', 'here'],
  [/\/etc\/iscsi\//, 'iscsi-initiator-utils', 'here'],
  [/\/etc\/lvm\//, 'lvm2', 'here'],
  [/\bmount .*\S:\//, 'nfs-utils', 'here'],
];

const OPTIONAL_REPOSITORIES = ['highavailability', 'resilientstorage', 'crb'];
export const INSTALLATION = /\b(?:dnf|yum) [^;&|]*\binstall [^;&|]*/g;
const ENABLES_REPOSITORY = /config-manager|subscription-manager repos|yum\.repos\.d/;
const ADD_EL8_NAME = String.raw`sed -n '/^\[highavailability\]/,/^$/p' /etc/yum.repos.d/centos-addons.repo | sed '1s/.*/[ha]/' > /etc/yum.repos.d/ha.repo && dnf config-manager --set-enabled highavailability`;

/** The package of each program and unit, by its file's name. */
export function owners(packages = catalogue): Map<string, string> {
  const files = [...packages.values()].flatMap(({ name, files = [] }) =>
    files.flatMap(({ path }) => (/\/s?bin\/|\.service$/.test(path) ? [[path.replace(/.*\//, ''), name] as const] : [])),
  );
  return new Map(files.reverse());
}

function packagesNamedIn(installation: string): string[] {
  return installation
    .replace(/['"]/g, '')
    .split(' ')
    .slice(1)
    .flatMap((word) => {
      if (word.endsWith('*')) return [...catalogue.keys()].filter((name) => name.startsWith(word.slice(0, -1)));
      return packagesFor(word)[0]?.name ?? [];
    });
}

export function neededOn(machine: string, setting: Setting, ownerOf: ReadonlyMap<string, string>): string[] {
  const { typed, nodes, source, machinesTyping } = setting;
  const isNode = nodes.includes(machine);
  const commands = typed.flatMap((each) =>
    each.machine === machine ? each.text.replace(/<<.*|"[^"]*"|'[^']*'/g, '') : [],
  );
  const programs = captures(commands, /(?:^|[;&|] ?)([\w.-]+)/g);
  const units = captures(commands, /systemctl ([^;&|]+)/g).flatMap((list) => list.split(' '));
  const agents = isNode ? source.created.map(({ agent }) => agent) : [];
  const files = [
    // `typed` has crm's commands in the words of pcs.
    ...programs.filter((name) => name !== 'pcs' || usesTool(source, 'pcs')),
    ...(isNode && usesTool(source, 'crm') ? ['crm', 'pacemakerd'] : []),
    ...agents.filter((agent) => agent.startsWith('fence_')),
    ...[...units, ...agents].map((name) => name.replace(/(\.service)?$/, '.service')),
  ];
  return unique([
    ...(pcsMachines(setting).includes(machine) ? ['pcs', ...(isNode ? ['pacemaker'] : [])] : []),
    ...captures(source.commands, /pcs cluster node add ([\w-]+)/g).flatMap((name) =>
      name === machine ? 'pacemaker' : [],
    ),
    ...files.flatMap((file) => ownerOf.get(file) ?? []),
    ...agents.flatMap((agent) => OF_AGENTS.get(agent) ?? []),
    ...OF_COMMANDS.flatMap(([command, name, where]) => {
      const typing = machinesTyping(command);
      return (where === 'nodes' ? isNode && typing.length > 0 : typing.includes(machine)) ? name : [];
    }),
  ]);
}

export const installedText = (names: readonly string[]) => (all: string) => ({
  ko: `${all}에 다음 패키지가 설치되어 있습니다: ${names.join(', ')}`,
  en: `Installed on ${all}: ${names.join(', ')}.`,
});

const repositoriesOf = (packages: readonly Package[]) =>
  OPTIONAL_REPOSITORIES.filter((id) => packages.some(({ repository }) => repository === id));

/** Installing a machine takes longer than all the questions that are then asked about it. */
const sharedMachine = memoize((name: string) => makeMachine({ name, time: 0 }));

/** The packages must have been offered. */
export function packagePrerequisites(setting: Setting): Prerequisite[] {
  const minimal = sharedMachine('minimal');
  const ownerOf = owners();
  const ready = readyMachines(setting);

  const { system, machines: guests, hypervisor } = setting.site;
  const needs = [...(system === 'centos' ? guests : []), hypervisor].map(({ name: machine }) => {
    const commands = setting.typed.flatMap((each) => (each.machine === machine ? each.text : []));
    const installations = captures(commands, INSTALLATION);
    const present = ready.includes(machine) ? ['pcs', 'pacemaker', 'firewalld'] : [];
    if (machine === setting.hypervisor) present.push(...VIRTUALIZATION);
    const named = installations.flatMap(packagesNamedIn);
    // A package that only a later installation pulls in comes too late for its first use.
    const comesInTime = (name: string) => {
      const use = commands.findIndex((command) => ownerOf.get(command.replace(/ .*/s, '')) === name);
      const earlier =
        use < 0 || named.includes(name)
          ? named
          : captures(commands.slice(0, use), INSTALLATION).flatMap(packagesNamedIn);
      return closure(minimal, [...present, ...earlier]).some((each) => each.name === name);
    };
    const missing = neededOn(machine, setting, ownerOf).filter(
      (name) => catalogue.has(name) && closure(minimal, [name]).length > 0 && !comesInTime(name),
    );

    const unaided = installations.filter((command) => !command.includes('--enablerepo')).flatMap(packagesNamedIn);
    const enablesOwn = setting.machinesTyping(ENABLES_REPOSITORY).includes(machine);
    // The repository that a prepared node got its cluster software from is still enabled.
    const repositories = repositoriesOf(closure(minimal, [...unaided, ...(ready.includes(machine) ? ['pcs'] : [])]));
    return { machine, missing, repositories: enablesOwn ? [] : repositories };
  });

  const grouped = (field: 'missing' | 'repositories') =>
    [
      ...Map.groupBy(
        needs.filter((need) => need[field].length > 0),
        (need) => need[field].join(),
      ).values(),
    ].map((alike) => ({
      machines: alike.map(({ machine }) => machine),
      names: alike[0][field],
    }));
  return [
    ...onEach(setting.machinesTyping(/--enablerepo[= ]ha(?!\S)/), ADD_EL8_NAME, (all) => ({
      ko: `${all}에는 EL 8의 ha 저장소가 비어 있는 대신 highavailability 저장소가 활성화되어 있습니다.`,
      en: `On ${all}, EL 8's repository ha is empty, and highavailability is enabled in its place.`,
    })),
    ...grouped('repositories').flatMap(({ machines, names }) =>
      onEach(machines, `dnf config-manager --set-enabled ${names.join(' ')}`, (all) => ({
        ko: `${all}에 ${names.join(', ')} 저장소가 활성화되어 있습니다.`,
        en: `The repository ${names.join(' and ')} is enabled on ${all}.`,
      })),
    ),
    ...grouped('missing').flatMap(({ machines, names }) => {
      const packages = closure(minimal, names);
      const release = packages.some(({ repository }) => repository === 'elrepo')
        ? 'dnf -y install elrepo-release && '
        : '';
      const options = repositoriesOf(packages)
        .map((id) => ` --enablerepo=${id}`)
        .join('');
      return onEach(machines, `${release}dnf -y${options} install ${names.join(' ')}`, installedText(names));
    }),
  ];
}
