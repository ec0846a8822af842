import type { Pcs } from '../context';
import { runCrm } from '../crm';
import { PcsError } from '../errors';
import { command, PcsUsageError, type Router } from '../router';

/** `pcs stonith fence`. */
export async function fence(pcs: Pcs, args: string[]): Promise<void> {
  const [node, ...rest] = args;
  if (node === undefined || rest.length > 0) throw new PcsError('must specify one (and only one) node to fence');
  const action = pcs.options.has('--off') ? '-F' : '-B';
  const result = await runCrm(pcs, ['stonith_admin', action, node]);
  if (result.status !== 0) throw new PcsError(`unable to fence '${node}'\n${result.stdout}${result.stderr}`);
  pcs.note(`Node: ${node} fenced`);
}

/** `pcs stonith confirm`: the user says that the node is down. */
export async function confirm(pcs: Pcs, args: string[]): Promise<void> {
  const [node, ...rest] = args;
  if (node === undefined || rest.length > 0)
    throw new PcsError('must specify one (and only one) node to confirm fenced');
  const danger = `If node '${node}' is not powered off or it does have access to shared resources, data corruption and/or cluster failure may occur`;
  pcs.profile.commandLine.confirm(pcs, danger);
  const result = await runCrm(pcs, ['stonith_admin', '-C', node]);
  if (result.status !== 0) {
    throw new PcsError(`unable to confirm fencing of node '${node}'\n${result.stdout}${result.stderr}`.trimEnd());
  }
  pcs.print(`Node: ${node} confirmed fenced`);
}

/** Runs stonith_admin and prints what it says; `data`: that is what was asked for. */
async function admin(pcs: Pcs, argv: readonly string[], what: string, data = false): Promise<void> {
  const result = await runCrm(pcs, ['stonith_admin', ...argv]);
  const output = [result.stdout, result.stderr].map((text) => text.trimEnd()).filter((text) => text !== '');
  if (result.status !== 0) {
    throw new PcsError(`Unable to ${what}: ${output.join('\n')}`);
  }
  for (const text of output) {
    if (data) pcs.print(text);
    else pcs.note(text);
  }
}

async function historyShow(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 1) throw new PcsUsageError();
  await admin(pcs, ['--history', args[0] ?? '*', '--verbose'], 'show fence history', true);
}

async function historyCleanup(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 1) throw new PcsUsageError();
  await admin(pcs, ['--history', args[0] ?? '*', '--cleanup'], 'cleanup fence history');
}

async function historyUpdate(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  await admin(pcs, ['--history', '*', '--broadcast'], 'update fence history');
}

export const history: Router = {
  otherwise: 'show',
  commands: {
    show: command('', historyShow),
    cleanup: command('', historyCleanup),
    update: command('', historyUpdate),
  },
};
