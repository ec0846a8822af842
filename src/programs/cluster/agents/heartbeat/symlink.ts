import { entryOf } from '../../../../kernel/records';
import { exists, peekInode } from '../../../../machine/files';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../scripted';

async function validate(run: AgentProcess): Promise<number> {
  for (const name of ['link', 'target'])
    if (!entryOf(run.parameters, name)) await run.exit(OCF.notConfigured, `Mandatory parameter ${name} is unset`);
  return OCF.ok;
}

const inodeOf = ({ process, parameters }: AgentProcess) =>
  peekInode(process.machine, parameters.link ?? '', { follow: false });

function isLinked(run: AgentProcess): boolean {
  const inode = inodeOf(run);
  return inode?.kind === 'symlink' && inode.target === run.parameters.target;
}

async function monitor(run: AgentProcess): Promise<number> {
  await validate(run);
  const { link, target, backup_suffix: suffix } = run.parameters;
  const inode = inodeOf(run);
  if (isLinked(run)) return OCF.ok;
  if (!inode || suffix) return OCF.notRunning;
  return run.exit(
    OCF.notInstalled,
    inode.kind === 'symlink' ? `${link} does not point to ${target}!` : `${link} exists but is not a symbolic link!`,
  );
}

/** ocf:heartbeat:symlink: a link that exists where the resource runs. What was in its place is put aside meanwhile. */
export const actions: Actions = {
  async start(run) {
    if ((await monitor(run)) === OCF.ok) return OCF.ok;
    const { link = '', target = '', backup_suffix: suffix } = run.parameters;
    if (inodeOf(run) && !(await run.logged('mv', '-v', link, link + suffix))) return OCF.error;
    await run.logged('ln', '-sv', target, link);
    return monitor(run);
  },
  async stop(run) {
    if ((await monitor(run)) !== OCF.ok) return OCF.ok;

    const { link = '', backup_suffix: suffix } = run.parameters;
    if (!(await run.logged('rm', '-vf', link))) return OCF.error;
    if (!suffix || !exists(run.process.machine, link + suffix)) return OCF.ok;
    return (await run.logged('mv', link + suffix, link)) ? OCF.ok : OCF.error;
  },
  monitor,
  'validate-all': validate,
};
