/** ocf:heartbeat:LVM-activate */
import { OCF } from '../../../../pacemaker/executor/agent';
import { releaseOf } from '../../../../pacemaker/release/profile';
import { blockDevices, devicePath } from '../../../../storage/devices';
import type { BlockDevice } from '../../../../world/storage';
import { addDropIns } from '../../../cluster/agents/drop-ins';
import type { Actions, AgentProcess } from '../../../cluster/agents/scripted';
import { ACCESS_MODES, type AccessMode, fieldOf } from './access-modes';

/** The VG, and what is activated of it: `vg` or `vg/lv`. */
async function subjectOf(run: AgentProcess): Promise<{ vg: string; volume: string }> {
  const { vgname: vg = '', lvname, activation_mode: mode } = run.parameters;
  if (vg === '') await run.exit(OCF.notConfigured, 'You must identify the volume group name!');
  if (mode && mode !== 'shared' && mode !== 'exclusive')
    await run.exit(OCF.notConfigured, `Invalid value for activation_mode: ${mode}`);
  return { vg, volume: lvname ? `${vg}/${lvname}` : vg };
}

async function accessMode(run: AgentProcess): Promise<AccessMode | undefined> {
  const { vg_access_mode: name = '' } = run.parameters;
  if (!ACCESS_MODES.has(name)) await run.reason(`You specified an invalid value for vg_access_mode: ${name}`);
  return ACCESS_MODES.get(name);
}

/** Asks the kernel alone, as LVM's commands may hang. */
function activeDevice({ process }: AgentProcess, volume: string): BlockDevice | undefined {
  return blockDevices(process.machine).find(
    ({ type, links }) => type === 'lvm' && links.some((link) => `${link}/`.startsWith(`${volume}/`)),
  );
}

async function checkDevices(run: AgentProcess, vg: string): Promise<void> {
  await run.process.run(['pvscan', '--cache']);
  if ((await fieldOf(run, vg, 'name')) === undefined)
    await run.exit(OCF.error, `Volume group[${vg}] doesn't exist, or not visible on this node!`);
  const [all = 0, missing = 0] = (await run.output('vgs', '--noheadings', '-o', 'pv_count,missing_pv_count', vg))
    .split(/\s+/)
    .map(Number);
  if (missing === 0) return;
  // The agent of the course's tools doesn't have majority_pvs yet.
  const isNewer = releaseOf(run.process.world).agents !== undefined;
  if (isNewer && run.isTrue('majority_pvs') && 2 * missing < all)
    await run.log('WARNING', `Volume group ${vg} is missing ${missing} of ${all} PVs.`);
  else if (run.isTrue('partial_activation'))
    await run.log(
      'WARNING',
      'Volume group inconsistency detected with missing device(s) and partial_activation enabled.  Proceeding with requested action.',
    );
  else
    await run.exit(
      OCF.error,
      `Volume group [${vg}] has devices missing.  Consider partial_activation=true to attempt to activate partially`,
    );
}

async function validate(run: AgentProcess): Promise<AccessMode> {
  const { vg, volume } = await subjectOf(run);
  await run.require('lvm', 'dmsetup');
  await checkDevices(run, vg);
  const mode = await accessMode(run);
  if (!mode || (mode.mark && !(await fieldOf(run, vg, mode.mark))))
    return run.exit(OCF.notConfigured, "The specified vg_access_mode doesn't match the lock_type on VG metadata!");
  if ((await fieldOf(run, vg, 'lv_count')) === '0')
    await run.exit(OCF.notConfigured, `Volume group [${vg}] doesn't contain any logical volume!`);
  const listed = volume === vg ? undefined : await run.process.capture(['lvs', '--foreign', volume]);
  if (listed?.status) {
    await run.log('ERROR', `lvs: ${listed.stderr.trimEnd()}`);
    await run.exit(OCF.notConfigured, `LV (${run.parameters.lvname}) is not in the given VG (${vg}).`);
  }
  await mode.check(run);
  return mode;
}

async function start(run: AgentProcess): Promise<number> {
  const { process } = run;
  const mode = await validate(run);
  const { vg, volume } = await subjectOf(run);
  await addDropIns(run, { 'LVM-activate': 'After=blk-availability.service' });
  if ((await process.run(['systemctl', 'is-active', 'blk-availability.service'])) !== 0)
    await process.run(['systemctl', 'start', 'blk-availability.service']);
  if (activeDevice(run, volume)) {
    // The real agent has no name to print here either.
    await run.log('INFO', ': is already active.');
    return OCF.ok;
  }
  await run.log('INFO', `Activating ${volume}`);
  const options = [...(await mode.claim(run, vg)), ...(run.isTrue('partial_activation') ? ['--partial'] : [])];
  const hasWorked = await run.logged('lvchange', ...options, volume);
  // lvchange succeeds for a volume that it skips. So does the agent, and only its next monitor fails.
  if (!activeDevice(run, volume)) return run.exit(hasWorked ? OCF.ok : OCF.error, `${volume}: failed to activate.`);
  await run.log('INFO', `${volume}: activated successfully.`);
  return OCF.ok;
}

async function stop(run: AgentProcess): Promise<number> {
  const { vg, volume } = await subjectOf(run);
  const mode = await accessMode(run);
  if (!activeDevice(run, volume)) {
    await run.log('INFO', `${volume}: has already been deactivated.`);
    return OCF.ok;
  }
  await run.log('INFO', `Deactivating ${volume}`);
  await run.logged('lvchange', '-an', volume);
  if (activeDevice(run, volume)) return run.exit(OCF.error, `${volume}: failed to deactivate.`);
  if (!activeDevice(run, vg)) await mode?.release?.(run, vg);
  await run.log('INFO', `${volume}: deactivated successfully.`);
  return OCF.ok;
}

async function monitor(run: AgentProcess): Promise<number> {
  const { vgname = '', lvname, CRM_meta_interval: interval, OCF_CHECK_LEVEL: level } = run.parameters;
  const device = activeDevice(run, lvname ? `${vgname}/${lvname}` : vgname);
  if (!device) return Number(interval) > 0 ? OCF.error : OCF.notRunning;
  if (level !== '10') return OCF.ok;
  const { status } = await run.process.capture(['dd', `if=${devicePath(device)}`, 'of=/dev/null', 'bs=1', 'count=1']);
  return status === 0 ? OCF.ok : OCF.error;
}

export const actions: Actions = {
  start,
  stop,
  monitor,
  async 'validate-all'(run) {
    await validate(run);
    return OCF.ok;
  },
};
