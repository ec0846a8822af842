/** A change to a machine was right in itself, but isn't saved, applied, or in the place where it is read. */
import { entryOf } from '../../../kernel/records';
import { factOf, factsOf } from '../../../lab/effects';
import { topicOf } from '../../../lab/effects/fact';
import { pathIn } from '../../../lab/effects/files';
import { exists, parentPath, peekInode, readFileIfThere } from '../../../machine/files';
import { isUnder } from '../../../storage/mounts';
import type { World } from '../../../world/world';
import { fileWrittenBy } from '../../line-names';
import { type Difference, resourcesOf } from '../difference';
import type { Mistake } from '../rule';
import type { Mechanism, Mechanisms } from './mechanism';

/** The units that start what an agent does. */
const UNITS: Readonly<Record<string, readonly string[]>> = {
  apache: ['httpd', 'apache2'],
  mysql: ['mariadb', 'mysqld'],
  nfsserver: ['nfs-server'],
  pgsql: ['postgresql'],
};

const WRITABLE_BY_OTHERS = 0o002;
const EXECUTABLE_BY_OWNER = 0o100;
const EXECUTABLE_BY_REST = 0o011;

const from =
  (kind: Mistake['origin']): Mechanism =>
  (_, { origin }) =>
    origin === kind;

const isComment = (line: string) => line.trimStart().startsWith('#');

const isOnPeer = ({ subject, key, now }: Difference, world: World) =>
  now !== false && Object.keys(world.machines).some((name) => name !== subject && factOf(world, name, key).now === now);

const clustered: Mechanism = ({ name }, { world }) =>
  resourcesOf(world).some(
    ({ type, directory }) =>
      directory === name || (entryOf(UNITS, type) ?? [type.replace(/\.service$/, '')]).includes(name),
  );

const isOnVolume = (key: string, world: World) =>
  topicOf(key) === 'file' && resourcesOf(world).some(({ directory }) => directory && isUnder(pathIn(key), directory));

const outsideMount: Mechanism = ({ key, has }, { world, origin }) => {
  if (origin === 'hidden' || topicOf(key) === 'mount') return true;

  return isOnVolume(key, world) && has === '' && origin !== 'unread' && origin !== 'failed';
};

/** The lines with the wanted setting in the file that the blamed line has edited, if it has tried to write that. */
function writtenLines({ subject, key, wants }: Difference, { world, line, origin }: Mistake): string[] | undefined {
  const machine = entryOf(world.machines, subject);
  const path = line && fileWrittenBy(line.command);
  if (!machine || !path || !wants || origin !== 'idle' || !line.command.includes(wants)) return undefined;

  const option = key.split(/[ /.]/).at(-1) as string;
  return readFileIfThere(machine, path)
    ?.split('\n')
    .filter((text) => text.includes(wants) && (text.includes(option) || !isComment(text)));
}

const commented: Mechanism = (difference, mistake) => !!writtenLines(difference, mistake)?.some(isComment);

const unmatched: Mechanism = (difference, mistake) =>
  /^sed -i/.test(mistake.line?.command ?? '') && writtenLines(difference, mistake)?.length === 0;

const otherZone: Mechanism = ({ subject, key, wants }, { world, line }) =>
  wants
    ? factsOf(world, subject, 'firewall').some(
        (fact) => fact.key.startsWith(`${key} in `) && (fact.now || fact.boot) && !!line?.command.includes('--zone'),
      )
    : / in \S+$/.test(key);

/**
 * Where a line has given this machine a wrong value, the other machines are beside the point. So they are for
 * a label, which nobody copies, and for a file on a volume that only one of them has mounted.
 */
const oneNode: Mechanism = (difference, { world, origin, line }) =>
  origin === 'elsewhere' ||
  origin === 'misplaced' ||
  (!line && isOnPeer(difference, world) && !difference.key.endsWith(' label') && !isOnVolume(difference.key, world));

/** A node exports a directory to a client that no resource names. */
const exportedByHand: Mechanism = (_, { world }) => {
  const clients = resourcesOf(world).flatMap(({ parameters }) => parameters.clientspec?.match(/(?<!\S)[^\s/]+/g) ?? []);
  if (clients.length === 0) return false;

  return Object.keys(world.machines)
    .flatMap((name) => factsOf(world, name, 'export'))
    .flatMap(({ now, boot }) => `${now || ''} ${boot || ''}`.match(/(?<!\S)[\d.]+(?=[/(])/g) ?? [])
    .some((client) => !clients.includes(client));
};

const alertKeys = (world: World) => factsOf(world, 'cluster', 'alert').map(({ key }) => key);

const unrunnableAgent: Mechanism = ({ subject, key }, { world, cured }) => {
  const machine = entryOf(world.machines, subject);
  const path = pathIn(key);
  if (!machine || !alertKeys(cured).includes(`alert ${path}`)) return false;

  const isOwner = factOf(world, subject, `file ${path} owner`).now === 'hacluster';
  return ((peekInode(machine, path)?.mode ?? 0) & (isOwner ? EXECUTABLE_BY_OWNER : EXECUTABLE_BY_REST)) === 0;
};

/** In a folder that everyone may write, the agent creates a missing log by itself. */
const unwritableLog: Mechanism = ({ subject, key }, { world, cured }) => {
  const machine = entryOf(world.machines, subject);
  const path = pathIn(key);
  if (!machine || !alertKeys(cured).some((each) => each.endsWith(` recipient ${path}`))) return false;

  return exists(machine, path) || ((peekInode(machine, parentPath(path))?.mode ?? 0) & WRITABLE_BY_OTHERS) === 0;
};

const firewallReturns: Mechanism = ({ subject }, { world }) => {
  const { now, boot } = factOf(world, subject, 'service firewalld running');
  return !now && !!boot;
};

export const MACHINE_MECHANISMS: Mechanisms = {
  clustered,
  'only-running': ({ was }) => Boolean(was.now) && !was.boot,
  'exported-by-hand': exportedByHand,
  'outside-mount': outsideMount,
  'alert-agent': unrunnableAgent,
  'alert-recipient': unwritableLog,
  'firewall-returns': firewallReturns,
  'password-script': ({ key }, { cured }) =>
    resourcesOf(cured).some(({ parameters }) => parameters.password_script === pathIn(key)),
  'named-by-resource': ({ key, has }, { cured }) =>
    has === '' && resourcesOf(cured).some(({ parameters }) => Object.values(parameters).includes(pathIn(key))),
  replaced: from('replaced'),
  misplaced: from('misplaced'),
  commented,
  unmatched,
  unsaved: ({ now, boot, was }, { origin }) =>
    origin === 'temporary' || origin === 'discarded' || (was.now === now && boot === now && was.boot !== now),
  unapplied: ({ now, was }, { origin }) =>
    origin === 'pending' || (now !== false && was.now !== now && was.boot === now),
  'other-zone': otherZone,
  'one-node': oneNode,
};
