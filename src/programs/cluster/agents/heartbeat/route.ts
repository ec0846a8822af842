import { notSimulated } from '../../../../kernel/support';
import { findInterface, holdsAddress } from '../../../../network/interfaces';
import { routeTo } from '../../../../network/routes';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../scripted';
import { instanceOf } from './marker';

async function validate(run: AgentProcess): Promise<number> {
  await run.require('ip');

  const { destination, device, gateway, table = 'main' } = run.parameters;
  if (!destination) return run.exit(OCF.notConfigured, 'Missing required parameter "destination".');
  if (!device && !gateway) return run.exit(OCF.notConfigured, 'Must specify either "device", or "gateway", or both.');
  if (table !== 'main' && table !== '')
    return run.exit(OCF.notConfigured, notSimulated('A routing table other than main'));
  return destination.includes(':') ? run.exit(OCF.notConfigured, notSimulated('An IPv6 route')) : checkNetwork(run);
}

/** What is missing here may exist on another node, so the error is not one of configuration. */
async function checkNetwork(run: AgentProcess): Promise<number> {
  const { world, machine } = run.process;
  const { device, gateway, source } = run.parameters;
  if (device && !findInterface(world, machine, device))
    return run.exit(OCF.notInstalled, `Network device ${device} appears not to be available on this system.`);
  if (source && !holdsAddress(world, machine, source))
    return run.exit(OCF.notInstalled, `Source address ${source} appears not to be available on this system.`);
  if (gateway && !routeTo(world, machine, gateway))
    return run.exit(OCF.notInstalled, `Gateway address ${gateway} is unreachable.`);
  return OCF.ok;
}

function wordsOf({ parameters: { destination = '', device, gateway, source } }: AgentProcess): string[] {
  const optional = Object.entries({ dev: device, via: gateway, src: source }).flatMap(([word, value]) =>
    value ? [word, value] : [],
  );
  return [destination === '0.0.0.0/0' ? 'default' : destination, ...optional];
}

function isRouted(run: AgentProcess): boolean {
  const { device, gateway } = run.parameters;
  const bare = (destination = '') => destination.replace(/\/32$/, '');
  return run.process.machine.network.routes.some(
    (route) =>
      bare(route.destination) === bare(wordsOf(run)[0]) &&
      route.device === (device || route.device) &&
      route.gateway === (gateway || route.gateway),
  );
}

/** Without a destination, or with an interface that is gone, the agent can't ask for the route. */
async function status(run: AgentProcess): Promise<number> {
  await run.require('ip');

  const { world, machine } = run.process;
  const { destination, device } = run.parameters;
  if (!destination) await run.reason('Address family detection requires a numeric destination address.');
  if (!destination || (device && !findInterface(world, machine, device)))
    return run.isProbe ? OCF.notRunning : OCF.error;
  return isRouted(run) ? OCF.ok : OCF.notRunning;
}

async function change(run: AgentProcess, verb: 'add' | 'del'): Promise<number> {
  if (await run.logged('ip', 'route', verb, ...wordsOf(run))) return OCF.ok;

  const failure = `Failed to ${verb === 'add' ? 'add' : 'remove'} network route`;
  return run.exit(OCF.error, `${instanceOf(run)} ${failure}: to ${wordsOf(run).join(' ')}`);
}

/** ocf:heartbeat:Route */
export const actions: Actions = {
  async start(run) {
    await validate(run);
    return isRouted(run) ? OCF.ok : change(run, 'add');
  },
  async stop(run) {
    const rc = await status(run);
    if (rc === OCF.ok) return change(run, 'del');
    return rc === OCF.notRunning ? OCF.ok : rc;
  },
  monitor: status,
  status,
  async reload(run) {
    await validate(run);
    return (await run.logged('ip', 'route', 'replace', ...wordsOf(run))) ? OCF.ok : OCF.error;
  },
  'validate-all': validate,
};
