import { entryOf } from '../../kernel/records';
import { baseName, parentPath, peekInode } from '../../machine/files';
import { DOMAINS, type Domain, policyAllows } from '../../machine/selinux/access';
import { auditRecords } from '../../machine/selinux/audit-log';
import { labelOf, takesLabels } from '../../machine/selinux/labels';
import { prescribedTypes } from '../../machine/selinux/local-contexts';
import { quoteSingle } from '../../shell/bash/quote';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Primitive } from '../facts/primitives';
import { type Cause, localCause } from './cause';
import { experiment } from './experiment';

const DENIAL =
  /comm="([^"]*)" (path|name|dest)="?(.*?)"? (?:ino=\d+ )?scontext=\w+:\w+:(\w+):s0 tcontext=\w+:\w+:(\w+):s0 .* permissive=0$/;

/** The domains of the servers that agents and units start. */
const SERVERS: readonly (readonly [RegExp, Domain])[] = [
  [/^(apache|httpd|nginx)/, 'httpd_t'],
  [/^(mysql|mariadb)/, 'mysqld_t'],
  [/^(pgsql|postgresql)/, 'postgresql_t'],
];

const domainOf = ({ type }: Primitive) => SERVERS.find(([name]) => name.test(type))?.[1];

/** What SELinux denies a web server when a machine asks for a URL. */
export async function requestCauses(world: World, from: string, url: string): Promise<Cause[]> {
  const result = await experiment(world, { machine: from, text: `curl -ksL -m 30 ${quoteSingle(url)}` });
  return result ? deniedBetween(world, result.world, 'httpd_t') : [];
}

/** What SELinux denies a web server that runs. Its agent doesn't notice, because the status page is not a file. */
export async function runningServerCauses(world: World, primitive: Primitive, machine: Machine): Promise<Cause[]> {
  const isConfined = world.enforcesLabels && domainOf(primitive) === 'httpd_t';
  return isConfined ? requestCauses(world, machine.name, 'http://127.0.0.1/') : [];
}

/**
 * What SELinux denied a resource's server while the cluster tried to start it again. A web server can run despite a denial.
 * A database can't, but its agent may wait for minutes before it reports the failure.
 */
export function retriedServerCauses(before: World, after: World, primitive: Primitive, hasFailed: boolean): Cause[] {
  const domain = domainOf(primitive);
  if (!domain || (domain === 'httpd_t' && !hasFailed)) return [];

  return deniedBetween(before, after, domain).map((cause) => ({ ...cause, resource: primitive.id }));
}

/** The first machine's last denial that is new in `after`. The cure is worked out for the machines as they are `before`. */
function deniedBetween(before: World, after: World, domain: Domain): Cause[] {
  const machines = Object.values(before.machines);
  for (const machine of machines) {
    const known = new Set(auditRecords(machine));
    const later = entryOf(after.machines, machine.name) ?? machine;
    const denials = auditRecords(later).map((line) => (known.has(line) ? null : DENIAL.exec(line)));
    const [, server = '', field, object = '', , type = ''] = denials.findLast((found) => found?.[4] === domain) ?? [];
    if (field === 'dest') return [deniedConnection(machine, server, object)];
    if (!field) continue;

    // The retry may have moved the volume, and only the node that has mounted it can label it.
    for (const holder of [machine, ...machines]) {
      const path = deniedPath(holder, object, type);
      if (path) return [deniedFile(holder, server, domain, path, type)];
    }
    return [deniedFile(machine, server, domain, object, type)];
  }
  return [];
}

/** Where a machine has the file of a denial. Of a directory, such as an empty volume, the log gives only the last name. */
function deniedPath(machine: Machine, object: string, type: string): string | undefined {
  const mountPoints = (machine.mounts ?? []).map(({ target }) => target);
  const paths = object.startsWith('/') ? [object] : mountPoints.filter((target) => baseName(target) === object);
  return paths.find((path) => labelOf(machine, path) === type);
}

const SHOW_DENIALS_COMMAND = 'ausearch -m avc -ts recent';

function deniedConnection(machine: Machine, server: string, port: string): Cause {
  const name = `httpd_can_network_connect${port === '3306' ? '_db' : ''}`;
  return localCause('selinux-boolean', machine, {
    ko: `${machine.name}의 SELinux가 ${server} 프로세스의 ${port}번 포트 연결을 거부합니다. ${name} 불리언이 꺼져 있습니다.`,
    en: `SELinux on ${machine.name} keeps ${server} from connecting to port ${port}, because the boolean ${name} is off.`,
    look: SHOW_DENIALS_COMMAND,
    fix: `setsebool -P ${name} on`,
  });
}

function deniedFile(machine: Machine, server: string, domain: Domain, path: string, type: string): Cause {
  const { data } = DOMAINS[domain];
  return localCause('wrong-label', machine, {
    ko: `${machine.name}의 SELinux가 ${server} 프로세스의 ${path} 접근을 거부합니다. 레이블이 ${data} 타입이어야 하는데 ${type} 타입입니다.`,
    en: `SELinux on ${machine.name} denies ${server} access to ${path}, which is labelled ${type} instead of ${data}.`,
    look: SHOW_DENIALS_COMMAND,
    fix: relabelling(machine, domain, path, type),
  });
}

/** Undefined if the file isn't on the machine now, or the cure is in a mount's options. */
function relabelling(machine: Machine, domain: Domain, path: string, type: string): string | undefined {
  if (!path.startsWith('/') || labelOf(machine, path) !== type) return undefined;
  if (type === 'nfs_t' && domain === 'httpd_t') return 'setsebool -P httpd_use_nfs on';
  const directory = peekInode(machine, path)?.kind === 'directory' ? path : parentPath(path);
  if (!takesLabels(machine, path) || !/^[\w/-]{2,}$/.test(directory)) return undefined;
  const restore = `restorecon -R ${directory}`;
  const prescribed = prescribedTypes(machine)(path) ?? '';
  if (policyAllows(machine, domain, prescribed, domain === 'httpd_t' ? 'read' : 'write')) return restore;
  const rule = `-t ${DOMAINS[domain].data} '${directory}(/.*)?'`;
  return `dnf install -y policycoreutils-python-utils; semanage fcontext -a ${rule} || semanage fcontext -m ${rule}; ${restore}`;
}
