import { entryOf } from '../../../../kernel/records';
import { namesIn } from '../../../../kernel/support';
import { md5 } from '../../../../machine/md5';
import { OCF } from '../../../../pacemaker/executor/agent';
import { CONFIGFS, lioOf } from '../../../../servers/lio/state';
import type { AgentProcess } from '../../../cluster/agents/scripted';
import { actionsOf, firstGroup, mayResume, targetcli } from './common';

/** The storage object has the resource's name. */
function namesOf({ process, parameters }: AgentProcess) {
  const name = process.env.OCF_RESOURCE_INSTANCE ?? 'default';
  const plugin = parameters.liot_bstype || 'block';
  return { name, plugin, id: `${plugin}/${name}`, group: `/iscsi/${parameters.target_iqn}/tpg1` };
}

const backstoreOf = (run: AgentProcess) =>
  lioOf(run.process.machine).backstores.find(({ id }) => id === namesOf(run).id);

const isExported = (run: AgentProcess) =>
  firstGroup(run, run.parameters.target_iqn)?.luns.some(
    ({ index, backstore }) => index === Number(run.parameters.lun) && backstore === namesOf(run).id,
  );

const aclOf = (run: AgentProcess, initiator: string) =>
  firstGroup(run, run.parameters.target_iqn)?.acls.find(({ wwn }) => wwn === initiator);

async function monitor(run: AgentProcess): Promise<number> {
  const { name } = namesOf(run);
  if (!backstoreOf(run)) return OCF.notRunning;
  if (isExported(run)) return OCF.ok;
  await run.log('WARNING', `existing block without an active lun: ${CONFIGFS}/core/iblock_*/${name}/udev_path`);
  return OCF.error;
}

async function start(run: AgentProcess): Promise<void> {
  const { name, plugin, id, group } = namesOf(run);
  const { path, lun, scsi_sn, allowed_initiators } = run.parameters;
  // The same serial number on every node: after a move initiators find the disk that they had.
  const serial = plugin === 'pscsi' ? '' : `wwn=${scsi_sn || md5(name).slice(0, 8)}`;
  if (!backstoreOf(run) || !mayResume(run))
    await targetcli(run, `/backstores/${plugin} create ${name} ${path} ${serial}`);
  if (!isExported(run)) await targetcli(run, `${group}/luns create /backstores/${id} ${lun}`);
  for (const initiator of namesIn(allowed_initiators)) {
    if (!aclOf(run, initiator)) await targetcli(run, `${group}/acls create ${initiator} add_mapped_luns=False`);
    if (!aclOf(run, initiator)?.luns.length) await targetcli(run, `${group}/acls/${initiator} create ${lun} ${lun}`);
  }
  for (const attribute of ['emulate_tpu', 'emulate_3pc', 'emulate_caw']) {
    const value = entryOf(run.parameters, attribute);
    if (value && entryOf(backstoreOf(run)?.attributes, attribute) !== value)
      await targetcli(run, `/backstores/${id} set attribute ${attribute}=${value}`);
  }
}

async function stop(run: AgentProcess): Promise<void> {
  const { name, plugin, group } = namesOf(run);
  const { status, stdout, stderr } = await run.process.capture([
    'targetcli',
    `${group}/luns delete ${run.parameters.lun}`,
  ]);
  await run.log(status === 0 ? 'INFO' : 'WARNING', (stdout + stderr).replace(/\s+/g, ' '));
  for (const initiator of namesIn(run.parameters.allowed_initiators))
    if (aclOf(run, initiator)?.luns.length === 0) await targetcli(run, `${group}/acls delete ${initiator}`);
  await targetcli(run, `/backstores/${plugin} delete ${name}`);
}

/** ocf:heartbeat:iSCSILogicalUnit */
export const actions = actionsOf({
  required: () => ['target_iqn', 'lun', 'path'],
  ignored: namesIn('vendor_id product_id tgt_bstype tgt_bsoflags tgt_bsopts tgt_device_type additional_parameters'),
  monitor,
  start,
  stop,
});
