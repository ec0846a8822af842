import { entryOf } from '../../../../kernel/records';
import { namesIn } from '../../../../kernel/support';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { AgentProcess } from '../../../cluster/agents/scripted';
import { actionsOf, firstGroup, targetcli } from './common';

const groupOf = (run: AgentProcess) => firstGroup(run, run.parameters.iqn);
const pathOf = (run: AgentProcess) => `/iscsi/${run.parameters.iqn ?? ''}/tpg1`;

async function addPortals(run: AgentProcess): Promise<void> {
  const present = groupOf(run)?.portals.flatMap(({ address, port }) => [address, `${address}:${port}`]) ?? [];
  // As recorded: the default makes no portal, so a target needs `portals` to be reached.
  for (const portal of namesIn(run.parameters.portals))
    if (portal !== '0.0.0.0:3260' && !present.includes(portal))
      await targetcli(run, `${pathOf(run)}/portals create ${portal.replace(/:(\d+)$/, ' $1')}`);
}

async function setParameters(run: AgentProcess): Promise<void> {
  for (const pair of namesIn(run.parameters.additional_parameters)) {
    const [name = '', value] = pair.split('=');
    if (value && entryOf(groupOf(run)?.parameters, name) === value) continue;

    const { status } = await run.process.capture(['targetcli', `${pathOf(run)} set parameter ${pair}`]);
    if (status !== 0) await run.log('WARNING', `Unsupported iSCSI target parameter ${name}: will be ignored.`);
  }
}

async function admitInitiators(run: AgentProcess): Promise<void> {
  const { allowed_initiators, incoming_username: user, incoming_password = '' } = run.parameters;
  const initiators = namesIn(allowed_initiators);
  const path = pathOf(run);
  const aclOf = (initiator: string) => groupOf(run)?.acls.find(({ wwn }) => wwn === initiator.toLowerCase());
  const isOff = (attribute: string) => entryOf(groupOf(run)?.attributes, attribute) !== '1';

  const demo = initiators.length === 0 ? ' demo_mode_write_protect=0 generate_node_acls=1 cache_dynamic_acls=1' : '';
  if ((user && isOff('authentication')) || (demo && isOff('generate_node_acls')))
    await targetcli(run, `${path} set attribute authentication=${user ? 1 : 0}${demo}`);
  for (const initiator of initiators) if (!aclOf(initiator)) await targetcli(run, `${path}/acls create ${initiator}`);
  if (!user) return;

  const setAuth = `set auth userid=${user} password=${incoming_password}`;
  if (demo && !groupOf(run)?.auth.userid) await targetcli(run, `${path} ${setAuth}`);
  for (const initiator of initiators)
    if (!aclOf(initiator)?.auth.userid) await targetcli(run, `${path}/acls/${initiator} ${setAuth}`);
}

async function start(run: AgentProcess): Promise<void> {
  if (!groupOf(run)) {
    await targetcli(run, '/iscsi set global auto_add_default_portal=false');
    if (run.parameters.iqn) await targetcli(run, `/iscsi create ${run.parameters.iqn}`);
  }
  await addPortals(run);
  await setParameters(run);
  await admitInitiators(run);
}

/** As recorded, a missing iqn is noticed only when a start fails. */
const required = ({ parameters }: AgentProcess): string[] => (parameters.implementation === 'tgt' ? ['tid'] : []);

/** ocf:heartbeat:iSCSITarget */
export const actions = actionsOf({
  required,
  ignored: ['tid', 'iser_portals'],
  monitor: (run) => (groupOf(run)?.enabled ? OCF.ok : OCF.notRunning),
  start,
  stop: (run) => targetcli(run, `/iscsi delete ${run.parameters.iqn}`),
});
