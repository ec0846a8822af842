import { entryOf } from '../../../../../kernel/records';
import { liveCib } from '../../../../../pacemaker/cib/live';
import { OCF } from '../../../../../pacemaker/executor/agent';
import { byId, childNamed } from '../../../../../xml/walk';
import { type Domain, POLL_MS } from './domain';

const CPUS = { line: /^CPU\(s\):\s+(\d+)/m, unit: 1 };
const MEBIBYTES = { line: /^Max memory:\s+(\d+)/m, unit: 1024 };

/** The utilization attributes, where `virsh dominfo` shows each, and the parameter that turns it off. */
const UTILIZATION = [
  { attribute: 'cpu', parameter: 'autoset_utilization_cpu', ...CPUS },
  { attribute: 'host_memory', parameter: 'autoset_utilization_host_memory', ...MEBIBYTES },
  { attribute: 'hv_memory', parameter: 'autoset_utilization_hv_memory', ...MEBIBYTES },
];

/** Tells the scheduler how large the guest is. */
async function publishSize(domain: Domain): Promise<void> {
  const { run } = domain;
  const id = run.process.env.OCF_RESOURCE_INSTANCE ?? '';
  const cib = liveCib(run.process.machine);
  const resource = cib && byId(cib, id);
  if (!resource) return;

  const published = childNamed(resource, 'utilization')?.children ?? [];
  const { stdout } = await domain.virsh('dominfo');
  for (const { attribute, parameter, line, unit } of UTILIZATION) {
    const amount = line.exec(stdout)?.[1];
    const isWanted = entryOf(run.parameters, parameter) === undefined || run.isTrue(parameter);
    if (!amount || !isWanted) continue;

    const value = String(Math.floor(Number(amount) / unit));
    if (!published.some(({ attributes }) => attributes.name === attribute && attributes.value === value))
      await run.process.capture(['crm_resource', '--resource', id, '--utilization', '-p', attribute, '-v', value]);
  }
}

async function passesScripts({ run, name }: Domain): Promise<boolean> {
  for (const script of run.parameters.monitor_scripts?.match(/\S+/g) ?? []) {
    const { status, stdout, stderr } = await run.process.capture([script]);
    if (status === 0) continue;

    const output = (stdout + stderr).trimEnd();
    await run.reason(`Monitor command "${script}" for domain ${name} returned ${status} with output: ${output}`);
    return false;
  }
  return true;
}

/** A guest that is paused, or whose system hangs, counts as running unless one of the scripts notices. */
export async function monitor(domain: Domain): Promise<number> {
  if (!(await domain.isActive())) return OCF.notRunning;
  await publishSize(domain);
  return (await passesScripts(domain)) ? OCF.ok : OCF.error;
}

/** Only the operation's timeout ends this wait. */
export async function awaitHealth(domain: Domain): Promise<void> {
  while ((await monitor(domain)) !== OCF.ok) await domain.run.process.sleep(POLL_MS);
}
