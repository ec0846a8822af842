/** What differs where an exercise runs on Debian. */
import { entryOf } from '../../kernel/records';
import { SITE_SYSTEMS } from '../../lab/worlds/site/systems';
import { makeMachine } from '../../machine/image';
import { debianCatalogue } from '../../machine/packages/catalogue';
import { DEBIAN_ENTRIES } from '../../machine/packages/debian';
import { debianCounterpart, toDebian } from '../../machine/packages/debian/translation';
import { UBUNTU_PACKAGES } from '../../machine/packages/debian/unsimulated';
import { closure } from '../../machine/packages/install';
import { captures, unique } from '../patterns';
import { INSTALLATION, installedText, neededOn, owners } from './packages';
import { onEach, type Prerequisite, readyMachines, type Setting } from './prerequisite';

/** The cluster starts these, so they must not run by themselves. */
const MANAGED = ['apache2', 'nginx', 'haproxy', 'mariadb-server', 'nfs-kernel-server', 'dlm-controld', 'lvm2-lockd'];

const UBUNTU_NOTE = {
  ko: 'Ubuntu는 시뮬레이션하지 않으므로 머신은 Debian 12를 실행합니다. ufw와 netplan은 없으며, 모든 포트가 열려 있습니다.',
  en: 'Ubuntu is not simulated, so the machines run Debian 12. They have no ufw or netplan, and all ports are open.',
};

const DEBIAN_NOTE = { ko: '머신은 Debian 12를 실행합니다.', en: 'The machines run Debian 12.' };

function installation(names: readonly string[]): string {
  const units = names.flatMap((name) => (MANAGED.includes(name) && entryOf(DEBIAN_ENTRIES, name)?.starts) || []);
  return [
    `apt-get install -y ${names.join(' ')}`,
    ...(units.length > 0 ? [`systemctl disable --now ${units.join(' ')}`] : []),
    ...(names.includes('pcs') ? ['pcs cluster destroy'] : []),
  ].join(' && ');
}

/** The packages that the guests use without installing them. Debian's packages must have been offered. */
export function debianPrerequisites(setting: Setting): Prerequisite[] {
  const { site, source, typed } = setting;
  const { image, clusterSoftware } = SITE_SYSTEMS.debian;
  const minimal = makeMachine({ ...image, name: 'minimal', time: 0 });
  const ownerOf = owners(debianCatalogue);

  const missingOn = (machine: string) => {
    const commands = typed.flatMap((each) => (each.machine === machine ? each.text : []));
    const named = captures(commands, INSTALLATION).flatMap((command) => command.split(' '));
    const prepared = (readyMachines(setting).includes(machine) && clusterSoftware(site.password).packages) || [];
    const known = [...prepared, ...named.map((name) => UBUNTU_PACKAGES.get(name) ?? name)].filter((name) =>
      debianCatalogue.has(name),
    );
    const present = [...Object.keys(minimal.packages), ...closure(minimal, known).map(({ name }) => name)];

    const needed = neededOn(machine, setting, ownerOf).flatMap((name) => debianCounterpart(name) ?? []);
    // Here nginx serves /var/www/html too.
    const hasNginx = [...present, ...needed].includes('nginx');
    return unique(needed).filter((name) => !present.includes(name) && !(hasNginx && name === 'apache2'));
  };

  const alike = Map.groupBy(
    site.machines.map(({ name }) => name),
    (machine) => missingOn(machine).join(' '),
  );
  return [
    { text: /ubuntu|우분투/i.test(source.text) ? UBUNTU_NOTE : DEBIAN_NOTE, commands: [] },
    ...[...alike].flatMap(([list, machines]) =>
      list === '' ? [] : onEach(machines, installation(list.split(' ')), installedText(list.split(' '))),
    ),
  ];
}

/** The other prerequisites are written for CentOS, which the hypervisor still runs. */
export function inSystemWords({ site }: Setting, prerequisite: Prerequisite): Prerequisite {
  if (site.system !== 'debian') return prerequisite;

  const commands = prerequisite.commands.map(
    ([machines, command]) =>
      [
        machines,
        machines.includes(site.hypervisor.name) ? command : toDebian(command, (name) => name === 'pcs'),
      ] as const,
  );
  return { ...prerequisite, commands };
}
