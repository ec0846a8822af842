/** The files by which the agents of running resources know their state, where those have changed. */
import { entryOf } from '../../kernel/records';
import type { Directory, Inode } from '../../world/file';
import type { MachineState } from '../../world/machine';
import type { ResourceHistory } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { changeDirectory, changeText, mapStates, withFields } from './systems';

type Conversion = (root: Directory, id: string, resource: ResourceHistory) => Directory;

const withEntry = (folder: Directory, name: string, inode: Inode): Directory =>
  entryOf(folder.entries, name) ? folder : { ...folder, entries: { ...folder.entries, [name]: inode } };

/** The first releases wrote the roles in lower case. */
const renameRole: Conversion = (root, id, { provider, parameters }) => {
  const [promoted, unpromoted] = provider === 'heartbeat' ? ['master', 'slave'] : ['Promoted', 'Unpromoted'];
  const path = (parameters?.state || `/run/Stateful-${id}.state`).replace(/^\/var\/run\//, '/run/');
  return changeText(root, path, (role) => role.replace(/^promoted$/m, promoted).replace(/^unpromoted$/m, unpromoted));
};

/** Before 1.3.0 it was named after the resource, and not after the attribute. */
const renamePidFile: Conversion = (root, id, { parameters }) =>
  changeDirectory(root, ['run'], (run) => {
    const name = `ping-${parameters?.name ?? 'pingd'}`;
    const { [`ping-${id}`]: former, ...entries } = run.entries;
    return !former || name === `ping-${id}` || parameters?.pidfile ? run : withEntry({ ...run, entries }, name, former);
  });

/** Before 1.4.0 the agent kept none. A resource has its parameters while it is active. */
const addStateFile: Conversion = (root, id, { parameters }) =>
  changeDirectory(root, ['run'], (run) => {
    if (!parameters) return run;

    const owned = { uid: 0, gid: 0, mtime: run.mtime };
    const withFolder = withEntry(run, 'resource-agents', { kind: 'directory', mode: 0o755, ...owned, entries: {} });
    return changeDirectory(withFolder, ['resource-agents'], (folder) =>
      withEntry(folder, `exportfs-${id}`, { kind: 'file', mode: 0o644, ...owned, content: '' }),
    );
  });

const CONVERSIONS = new Map([
  ['Stateful', renameRole],
  ['ping', renamePidFile],
  ['exportfs', addStateFile],
]);

function inState(state: MachineState): MachineState {
  const root = Object.entries(state.pacemaker?.executor.history ?? {}).reduce(
    (tree, [id, resource]) => CONVERSIONS.get(resource.type)?.(tree, id, resource) ?? tree,
    state.root,
  );
  return withFields(state, { root });
}

export const convertAgentFiles = (world: World): World => mapStates(world, inState);
