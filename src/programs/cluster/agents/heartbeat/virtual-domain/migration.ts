import { MIGRATION_PORTS } from '../../../../../agents/facts/virtual-domain';
import { randomInteger } from '../../../../../kernel/random';
import { OCF } from '../../../../../pacemaker/executor/agent';
import type { Domain } from './domain';
import { awaitHealth } from './monitor';
import { orderShutdown } from './shutdown-order';

const URI_OPTION = /--migrateuri[= ](\S+)/;

/** The target's libvirt is at `controlUri`, and receives the memory at `dataUri`. If that is empty, libvirt chooses. */
function routeOf({ run: { parameters, process }, uri }: Domain) {
  const node = parameters.CRM_meta_migrate_target ?? '';
  const suffix = parameters.migration_network_suffix ?? '';
  const host = node.replace(/^[^.]*/, (label) => label + suffix);
  const login = parameters.migration_user ? `${parameters.migration_user}@${host}` : host;

  const transport = parameters.migration_transport ? `+${parameters.migration_transport}` : '';
  const controlUri = parameters.remoteuri || uri.replace(/:\/\/[^/]*/, () => `${transport}://${login}`);

  const anyPort = () => process.transact((world) => randomInteger(world, MIGRATION_PORTS.first, MIGRATION_PORTS.last));
  const dataUri =
    parameters.migrateuri ||
    URI_OPTION.exec(parameters.migrate_options ?? '')?.[1] ||
    (suffix && `tcp:${host}:${parameters.migrateport || anyPort()}`);

  return { login, controlUri: controlUri.replaceAll('%n', node), dataUri: dataUri.replaceAll('%n', node) };
}

/** Runs on the node that the guest leaves. */
export async function migrateTo(domain: Domain): Promise<number> {
  const { run, name } = domain;
  if ((await domain.awaitPresence()) !== 'active')
    return run.exit(OCF.error, `${name}: migrate_to: Not active locally!`);

  const { login, controlUri, dataUri } = routeOf(domain);
  const options = (run.parameters.migrate_options ?? '').replace(URI_OPTION, '').split(' ');
  const words = domain.command('migrate', '--live', ...options, name, controlUri, dataUri);
  await run.log('INFO', `${name}: Starting live migration to ${login} (using: ${words.join(' ')}).`);

  const status = await run.process.run(words.filter((word) => word !== ''));
  if (status !== 0) return run.exit(OCF.error, `${name}: live migration to ${login} failed: ${status}`);

  await run.log('INFO', `${name}: live migration to ${login} succeeded.`);
  return OCF.ok;
}

/** Runs afterwards, on the node at which it should have arrived. */
export async function migrateFrom(domain: Domain): Promise<number> {
  const { run, name } = domain;
  await orderShutdown(run);
  await awaitHealth(domain);
  await run.log('INFO', `${name}: live migration from ${run.parameters.CRM_meta_migrate_source ?? ''} succeeded.`);
  return OCF.ok;
}
