/** The ways in which LVM-activate keeps other nodes off a volume group. */
import { OCF } from '../../../../pacemaker/executor/agent';
import type { AgentProcess } from '../../../cluster/agents/scripted';
import { lockdProcess } from '../lockd';

export interface AccessMode {
  /** The field of vgs that a VG of this mode has a value in. */
  readonly mark?: string;
  /** Ends the agent where this node isn't set up for it. */
  check(run: AgentProcess): Promise<void>;
  /** Makes the VG this node's to use. Gives the options that lvchange activates with. */
  claim(run: AgentProcess, vg: string): Promise<string[]>;
  /** After the last of its LVs was deactivated. */
  release?(run: AgentProcess, vg: string): Promise<unknown>;
}

/** A field of a VG, whoever owns it; undefined where this node doesn't find the VG. */
export async function fieldOf({ process }: AgentProcess, vg: string, field: string): Promise<string | undefined> {
  const { status, stdout } = await process.capture(['vgs', '--foreign', '--noheadings', '-o', field, vg]);
  return status === 0 ? stdout.trim() : undefined;
}

const setting = (run: AgentProcess, path: string) => run.output('lvmconfig', '--valuesonly', path);
const ownId = async (run: AgentProcess) => (await run.output('lvm', 'systemid')).replace(/^system ID: ?/, '');
const tagOf = ({ parameters }: AgentProcess) => parameters.tag || 'pacemaker';

const systemId: AccessMode = {
  mark: 'systemid',
  async check(run) {
    if ((await setting(run, 'global/system_id_source')) === '')
      await run.exit(OCF.invalidParameter, 'system_id_source in lvm.conf is not set correctly!');
    if ((await ownId(run)) === '') await run.exit(OCF.invalidParameter, 'local/system_id is not set!');
  },
  async claim(run, vg) {
    const owner = `local/extra_system_ids=["${await fieldOf(run, vg, 'systemid')}"]`;
    await run.process.run(['vgchange', '-y', '--config', owner, '--systemid', await ownId(run), vg]);
    if (await fieldOf(run, vg, 'autoactivation')) {
      await run.log('INFO', `disable the autoactivation property of ${vg}`);
      await run.logged('vgchange', '--setautoactivation', 'n', vg);
    }
    return ['-ay'];
  },
};

const lvmlockd: AccessMode = {
  mark: 'locktype',
  async check(run) {
    if (!lockdProcess(run.process.machine)) await run.exit(OCF.error, 'lvmlockd daemon is not running!');
  },
  async claim(run, vg) {
    if (!(await run.logged('vgchange', '--lockstart', vg)))
      await run.log('ERROR', 'Failed to start shared VG(s), exit code: 5');
    return [run.parameters.activation_mode === 'shared' ? '-asy' : '-aey'];
  },
  release: (run, vg) => run.logged('vgchange', '--lockstop', vg),
};

const tagging: AccessMode = {
  async check(run) {
    const [list, tag, vg] = [await setting(run, 'activation/volume_list'), tagOf(run), run.parameters.vgname];
    const refuse = async (reason: string) => {
      await run.log('ERROR', 'LVM: Improper setup detected');
      await run.exit(OCF.invalidParameter, reason);
    };
    if (list === '')
      await refuse('The volume_list filter must be initialized in lvm.conf for exclusive activation without clvmd');
    if (list.includes(`"@${tag}"`) || list.includes(`"${vg}"`))
      await refuse(`The volume_list in lvm.conf must not contain the cluster tag, "${tag}", or volume group, ${vg}`);
  },
  async claim(run, vg) {
    if (await run.logged('vgchange', '--addtag', tagOf(run), vg))
      await run.log('INFO', `New tag "${tagOf(run)}" added to ${vg}`);
    return ['-ay', '--config', `activation{volume_list=["@${tagOf(run)}"]}`];
  },
  release: (run, vg) => run.logged('vgchange', '--deltag', tagOf(run), vg),
};

/** clvmd is gone from LVM: no VG is of that mode. */
export const ACCESS_MODES: ReadonlyMap<string, AccessMode> = new Map(
  Object.entries({ system_id: systemId, lvmlockd, tagging, clvmd: { ...lvmlockd, mark: 'clustered' } }),
);
