import { domainNameIn, parameterMistake } from '../../../../../agents/facts/virtual-domain';
import { entryOf } from '../../../../../kernel/records';
import { exists } from '../../../../../machine/files';
import { OCF } from '../../../../../pacemaker/executor/agent';
import type { AgentProcess } from '../../scripted';
import { Domain } from './domain';

/** A probe and a stop also run on nodes that could never have the guest, so a missing part is no failure of theirs. */
const TOLERANT = {
  probe: { status: OCF.notRunning, unreadable: 'not readable during probe.' },
  stop: { status: OCF.ok, unreadable: 'not readable, resource considered stopped.' },
};

const INVALID = 'environment is invalid, resource considered stopped';

function operationOf({ action, parameters }: AgentProcess): string {
  return action === 'monitor' && !Number(parameters.CRM_meta_interval) ? 'probe' : action;
}

/** The resource's guest. Ends the agent if its parameters or its node rule one out. */
export async function validDomain(run: AgentProcess): Promise<Domain> {
  const { config } = run.parameters;
  if (!config) return run.exit(OCF.notConfigured, 'config: required parameter not set');

  const { machine } = run.process;
  const operation = operationOf(run);
  const tolerance = entryOf(TOLERANT, operation);
  const report = (text: string) => (tolerance ? run.log('INFO', text) : run.reason(text));
  const refuse = async (status: number, text: string) => {
    await report(text);
    return run.process.exit(tolerance?.status ?? (operation === 'monitor' ? OCF.error : status));
  };

  if (!exists(machine, '/usr/bin/virsh')) return refuse(OCF.notInstalled, 'virsh: required binary not installed');

  const mistake = parameterMistake(run.parameters, run.isTrue('force_stop'));
  if (mistake) {
    await run.reason(mistake);
    return refuse(OCF.notConfigured, INVALID);
  }

  const name = domainNameIn(machine, config);
  if (name) return new Domain(run, name, config);

  if (exists(machine, config)) await run.reason('Unable to determine domain name.');
  else await report(`Configuration file ${config} ${tolerance?.unreadable ?? 'does not exist or not readable.'}`);
  return refuse(OCF.notInstalled, INVALID);
}
