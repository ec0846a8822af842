import { clustersOf } from '../../analysis/facts/clusters';
import { fencedHosts } from '../../analysis/facts/meaning';
import { type Primitive, primitivesIn } from '../../analysis/facts/primitives';
import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import type { Context } from './effect';

/** What an administrator tells two resources of one agent apart by: parameters, and the nodes that a device fences. */
const IDENTIFYING = ['ip', 'directory', 'vgname', 'drbd_resource', 'iqn', 'lun', 'config', 'fences'];

export const primitivesOf = (world: World): readonly Primitive[] =>
  clustersOf(world)
    .slice(0, 1)
    .flatMap(({ cib }) => primitivesIn(cib));

const identityOf = (primitive: Primitive, name: string) =>
  name === 'fences' && primitive.class === 'stonith'
    ? fencedHosts(primitive.parameters)
    : entryOf(primitive.parameters, name);

/** Servers that the cluster can run with an OCF agent or with their systemd unit. */
const SERVERS = [
  { name: 'Apache', agents: ['apache', 'httpd', 'httpd.service'] },
  { name: 'Nginx', agents: ['nginx', 'nginx.service'] },
  { name: 'MariaDB', agents: ['mysql', 'mariadb', 'mariadb.service'] },
  { name: 'PostgreSQL', agents: ['pgsql', 'postgresql', 'postgresql.service'] },
];

/** The server that an agent runs, unless the task prescribes the agent. */
export function serverOf(type: string, prose: string): (typeof SERVERS)[number] | undefined {
  const server = SERVERS.find(({ agents }) => agents.includes(type));
  return server &&
    !new RegExp(`\\w:${type}\\b|\\b(${type}|systemd|ocf)\\W* (resource |리소스 )?(agent|에이전트)`, 'i').test(prose)
    ? server
    : undefined;
}

/** A resource as a goal names it. */
export interface Named {
  readonly primitive: Primitive;
  /** For checks: see `select`. */
  readonly selector: string;
  /** For a goal's text, and for searching the output of `pcs status`. */
  readonly label: string;
}

/** Names a resource by what it is, so that students may choose its id, unless the start or the task has chosen it. */
export function nameOf(primitive: Primitive, { world, start, prescribed, prose }: Context): Named {
  const { id, type } = primitive;
  const alikeIn = (name?: string) =>
    primitivesOf(world).filter(
      (other) => other.type === type && (!name || identityOf(other, name) === identityOf(primitive, name)),
    );
  const keys = IDENTIFYING.filter((each) => /^\S+$/.test(identityOf(primitive, each) ?? ''))
    // The only device of an agent needn't be told from others.
    .filter((each) => each !== 'fences' || alikeIn().length > 1);
  const key = keys.find((each) => alikeIn(each).length === 1) ?? keys[0];
  const value = key && identityOf(primitive, key);
  // An address that the resource only connects to may be given by name.
  const isLiteral = key === 'directory' || (key === 'ip' && primitive.address !== undefined);
  const detail = key ? ` ${key}${isLiteral ? '=' : '~'}${value}` : '';
  const alike = alikeIn(key);
  if (primitivesOf(start).some((old) => old.id === id)) return { primitive, selector: id, label: id };
  if (prescribed.has(id) || alike.length > 1) return { primitive, selector: id + detail, label: id };

  const server = serverOf(type, prose);
  if (server && alikeIn().length === 1) return { primitive, selector: server.agents.join('|'), label: server.name };
  if (primitive.address) return { primitive, selector: type + detail, label: `IP ${primitive.address}` };
  // These agents say nothing about what a resource is for.
  if (/^(Dummy|Stateful|Delay|anything)$/.test(type)) return { primitive, selector: type, label: `${id} (${type})` };
  return { primitive, selector: type + detail, label: value ? `${type} (${value})` : type };
}
