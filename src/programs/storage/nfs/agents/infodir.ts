/** The directory on the shared disk that nfsserver binds over /var/lib/nfs, so that a server's memory moves with it. */
import { normalizePath } from '../../../../machine/files';
import { OCF } from '../../../../pacemaker/executor/agent';
import { STATE, statdDirectory } from '../../../../servers/nfs/state';
import { mountTable } from '../../../../storage/mounts';
import type { AgentProcess } from '../../../cluster/agents/scripted';

const ATTEMPTS = 10;

/** What is mounted, and how, in order. A mount below a bind mount appears below its source too, and keeps the shared disk busy. */
function mountsOf({ parameters }: AgentProcess, infodir: string): [target: string, how: string[]][] {
  const pipes = normalizePath(parameters.rpcpipefs_dir || `${STATE}/rpc_pipefs`);
  const places = new Set([pipes, normalizePath(pipes.replace(STATE, () => infodir))]);
  return [
    [STATE, ['--bind', infodir]],
    ...[...places].map((place): [string, string[]] => [place, ['-t', 'rpc_pipefs', 'sunrpc']]),
  ];
}

const isMounted = ({ process }: AgentProcess, place: string) =>
  mountTable(process.machine).some(({ target }) => target === place);

export async function bindInfodir(run: AgentProcess): Promise<void> {
  const { process, parameters } = run;
  const infodir = parameters.nfs_shared_infodir;
  if (!infodir) return;
  const statd = infodir + statdDirectory(process.machine).slice(STATE.length);
  const under = (directory: string, names: string) => names.split(' ').map((name) => `${directory}/${name}`);
  const mounts = mountsOf(run, infodir);
  await process.run([
    'mkdir',
    '-p',
    `${infodir}/v4recovery`,
    ...under(statd, 'sm sm.bak sm.ha/sm sm.ha/sm.bak'),
    ...mounts.map(([place]) => place),
  ]);
  await process.run(['touch', ...under(infodir, 'etab rmtab xtab'), ...under(statd, 'state sm.ha/state')]);
  for (const [place, how] of mounts) if (!isMounted(run, place)) await process.run(['mount', ...how, place]);
}

export async function unbindInfodir(run: AgentProcess): Promise<void> {
  const places = mountsOf(run, run.parameters.nfs_shared_infodir || STATE)
    .map(([place]) => place)
    .reverse();
  const left = () => places.filter((place) => isMounted(run, place));
  for (let attempt = 1; left().length > 0; attempt++) {
    if (attempt > ATTEMPTS) await run.exit(OCF.error, 'Failed to unmount a bind mount');
    await run.log('INFO', `Stop: umount (${attempt}/${ATTEMPTS} attempts)`);
    await run.process.run(['umount', ...left()]);
    await run.process.sleep(1000);
  }
}
