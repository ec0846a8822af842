import { exists, readFileIfThere, writeFile } from '../../../../../machine/files';
import { OCF } from '../../../../../pacemaker/executor/agent';
import { type Domain, POLL_MS } from './domain';
import { awaitHealth } from './monitor';
import { orderShutdown } from './shutdown-order';

/** The end of a stop's timeout is kept for cutting the guest's power. */
const DESTROY_MS = 5000;
const STOP_RETRIES = 2;

/** The resource's file stays, even if it is the one in which libvirt kept the definition. */
async function undefine(domain: Domain): Promise<void> {
  const { process } = domain.run;
  const xml = readFileIfThere(process.machine, domain.config) ?? '';
  await domain.virsh('undefine');
  if (!exists(process.machine, domain.config))
    process.transact((world, machine) => writeFile(machine, domain.config, xml, { time: world.epoch + world.now }));
}

/** The guest runs as a transient domain. */
export async function start(domain: Domain): Promise<number> {
  const { run, name, config } = domain;
  if ((await domain.awaitPresence()) === 'active') {
    await run.log('INFO', `Virtual domain ${name} already running.`);
    return OCF.ok;
  }

  await orderShutdown(run);
  await undefine(domain);
  if ((await run.process.run(domain.command('create', config))) !== 0)
    return run.exit(OCF.error, `Failed to start virtual domain ${name}.`);

  await awaitHealth(domain);
  return OCF.ok;
}

/** Whether the guest has switched itself off in time. */
async function shutDown(domain: Domain): Promise<boolean> {
  const { process, parameters } = domain.run;
  const deadline = process.world.now + Number(parameters.CRM_meta_timeout ?? 0) - DESTROY_MS;
  await domain.run.log('INFO', `Issuing graceful shutdown request for domain ${domain.name}.`);
  await domain.virsh('shutdown', ...(parameters.shutdown_mode ? ['--mode', parameters.shutdown_mode] : []));

  while (process.world.now < deadline) {
    await process.sleep(POLL_MS);
    if ((await domain.presence()) === 'inactive') return true;
  }
  return false;
}

async function destroy(domain: Domain): Promise<number> {
  const { run, name } = domain;
  await run.log('INFO', `Issuing forced shutdown (destroy) request for domain ${name}.`);
  const { stderr } = await domain.virsh('destroy');
  await run.process.stderr.write(`${stderr.trim().replace(/\s+/g, ' ').toLowerCase()}\n`);
  return (await domain.presence()) === 'inactive' ? OCF.ok : run.exit(OCF.error, 'forced stop failed');
}

export async function stop(domain: Domain): Promise<number> {
  const { run, name } = domain;
  switch (await domain.awaitPresence(STOP_RETRIES)) {
    case 'inactive':
      await run.log('INFO', `Domain ${name} already stopped.`);
      return OCF.ok;
    case 'unknown':
      await run.reason(`Virtual domain ${name} has no state during stop operation, bailing out.`);
      return destroy(domain);
    case 'active':
      return !run.isTrue('force_stop') && (await shutDown(domain)) ? OCF.ok : destroy(domain);
  }
}
