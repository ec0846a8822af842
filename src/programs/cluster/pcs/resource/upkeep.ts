import { entryOf } from '../../../../kernel/records';
import type { Element } from '../../../../world/xml';
import { childNamed, walk } from '../../../../xml/walk';
import type { Pcs } from '../context';
import { runCrm } from '../crm';
import { PcsError } from '../errors';
import { compareText } from '../reports';
import { PcsUsageError } from '../router';
import { crmMonFailure } from '../status/status';
import { parseOptions } from '../text';
import { findResource, idOf, innerResources, multiInstanceParent } from './find';

/** What a cleanup, refresh or listing of failures is restricted to. */
interface Filter {
  readonly resource: string | undefined;
  readonly node: string | undefined;
  readonly operation: string | undefined;
  readonly interval: string | undefined;
}

function parseFilter(args: readonly string[], known: readonly string[]): Filter {
  const [first] = args;
  const resource = first !== undefined && !first.includes('=') ? first : undefined;
  const options = parseOptions(resource === undefined ? args : args.slice(1));
  const unknown = [...options.keys()].find((name) => !known.includes(name));
  if (unknown !== undefined) throw new PcsUsageError(`Unknown option '${unknown}'`);
  return {
    resource,
    node: options.get('node'),
    operation: options.get('operation'),
    interval: options.get('interval'),
  };
}

/** Both streams of a tool on one, as pcs shows them. */
function output(result: { stdout: string; stderr: string }): string[] {
  return [result.stdout, result.stderr].map((text) => text.trim()).filter((text) => text !== '');
}

async function forget(pcs: Pcs, mode: string, filter: Filter, purpose: string): Promise<void> {
  const argv = ['crm_resource', mode];
  for (const [name, value] of Object.entries(filter)) if (value !== undefined) argv.push(`--${name}`, value);
  if (pcs.options.has('--strict')) argv.push('--force');
  const result = await runCrm(pcs, argv);
  const lines = output(result).join('\n');
  const what = filter.resource === undefined ? 'resources' : `resource: ${filter.resource}`;
  if (result.status !== 0) throw new PcsError(`Unable to ${purpose} of ${what}\n${lines}`);
  if (lines !== '') pcs.note(lines);
}

/** `pcs resource cleanup`: forgets failures. */
export async function cleanup(pcs: Pcs, args: string[]): Promise<void> {
  const filter = parseFilter(args, ['node', 'operation', 'interval']);
  await forget(pcs, '--cleanup', filter, 'forget failed operations');
}

/** `pcs resource refresh`: forgets the whole history. */
export async function refresh(pcs: Pcs, args: string[]): Promise<void> {
  const filter = parseFilter(args, ['node']);
  if (filter.resource === undefined && filter.node === undefined) {
    const mon = await runCrm(pcs, ['crm_mon', '--one-shot']);
    if (mon.status !== 0) throw crmMonFailure(mon.stderr, ['Not connected']);
  }
  await forget(pcs, '--refresh', filter, 'delete history');
}

interface Failures {
  readonly resource: string;
  readonly node: string;
  readonly operation: string;
  readonly intervalMs: string;
  readonly count: string;
}

/** Fail counts that the nodes' transient attributes hold. An ignored failure that left only its time counts as 0. */
function failuresIn(cib: Element): Failures[] {
  const found = new Map<string, Failures>();
  for (const state of childNamed(cib, 'status')?.children ?? []) {
    const node = state.attributes.uname ?? '';
    for (const { name, attributes } of walk(state)) {
      const match = /^(fail-count|last-failure)-((.+?)(?::\d+)?#(.+)_(\d+))$/.exec(attributes.name ?? '');
      if (name !== 'nvpair' || !match) continue;

      const [, prefix, subject, resource = '', operation = '', intervalMs = ''] = match;
      const key = `${node} ${subject}`;
      const count = (prefix === 'fail-count' ? attributes.value : found.get(key)?.count) ?? '0';
      found.set(key, { resource, operation, intervalMs, node, count });
    }
  }
  return [...found.values()];
}

function sum(counts: readonly string[]): string {
  if (counts.some((count) => count.includes('INFINITY'))) return 'INFINITY';
  return String(counts.reduce((total, count) => total + Number(count), 0));
}

function filterText({ resource, node, operation, interval }: Filter, id: string | undefined = resource): string {
  const parts: string[] = [];
  if (operation !== undefined) parts.push(`for operation '${operation}'`);
  if (interval !== undefined) parts.push(`with interval '${interval}'`);
  if (id !== undefined) parts.push(`${operation === undefined ? 'for' : 'of'} resource '${id}'`);
  if (node !== undefined) parts.push(`on node '${node}'`);
  return parts.map((part) => ` ${part}`).join('');
}

/** `pcs resource failcount show`. */
export async function failcount(pcs: Pcs, args: string[]): Promise<void> {
  const filter = parseFilter(args, ['node', 'operation', 'interval']);
  const { resource, node, operation, interval } = filter;
  if (interval !== undefined && operation === undefined) {
    throw new PcsError("If option 'interval' is specified, option 'operation' must be specified as well");
  }
  const intervalMs = interval === undefined ? undefined : String(Number.parseInt(interval, 10) * 1000);
  const fits = (failures: Failures) =>
    (resource === undefined || failures.resource === resource) &&
    (node === undefined || failures.node === node) &&
    (operation === undefined || failures.operation === operation) &&
    (intervalMs === undefined || failures.intervalMs === intervalMs);
  const found = failuresIn(await pcs.cib()).filter(fits);
  if (found.length === 0) pcs.print(`No failcounts${filterText(filter)}`);
  const sorted = (ids: readonly string[]) => [...new Set(ids)].sort(compareText);
  for (const id of sorted(found.map((failures) => failures.resource))) {
    const own = found.filter((failures) => failures.resource === id);
    pcs.print(`Failcounts${filterText(filter, id)}`);
    for (const name of sorted(own.map((failures) => failures.node))) {
      printNode(
        pcs,
        name,
        own.filter((failures) => failures.node === name),
      );
    }
  }
}

function printNode(pcs: Pcs, name: string, failures: readonly Failures[]): void {
  if (!pcs.options.has('--full')) {
    pcs.print(`  ${name}: ${sum(failures.map(({ count }) => count))}`);
    return;
  }
  pcs.print(`  ${name}:`);
  const lines = failures.map(({ operation, intervalMs, count }) => `    ${operation} ${intervalMs}ms: ${count}`);
  for (const line of lines.sort(compareText)) pcs.print(line);
}

/** `pcs resource restart`, which restarts the clone or bundle when it is given a member. */
export async function restart(pcs: Pcs, args: string[]): Promise<void> {
  const [given, node, ...more] = args;
  if (given === undefined) throw new PcsError('You must specify a resource to restart');
  const cib = await pcs.cib();
  if (more.length > 0) throw new PcsUsageError();

  const named = findResource(cib, given);
  const parent = named && multiInstanceParent(cib, named);
  const resource = parent ?? named;
  const id = parent ? idOf(parent) : given;
  if (parent) pcs.warn(`using ${id}... (if a resource is a clone or bundle you must use the clone or bundle name)`);

  const argv = ['crm_resource', '--restart', '--resource', id];
  if (node !== undefined) {
    if (resource && resource.name !== 'clone' && resource.name !== 'master' && resource.name !== 'bundle') {
      throw new PcsError('can only restart on a specific node for a clone or bundle');
    }
    argv.push('--node', node);
  }
  const wait = pcs.options.wait();
  if (wait !== undefined && wait > 0) argv.push(`--timeout=${wait}`);
  const result = await runCrm(pcs, argv);
  if (result.status !== 0) throw new PcsError(`${result.stderr}${result.stdout}`);
  pcs.note(`${id} successfully restarted`);
}

const DEBUG: Readonly<Record<string, string>> = {
  'debug-start': '--force-start',
  'debug-stop': '--force-stop',
  'debug-promote': '--force-promote',
  'debug-demote': '--force-demote',
  'debug-monitor': '--force-check',
};

/** `pcs resource debug-start` and its kin: an agent's action without the cluster. */
export function debug(verb: string) {
  return async (pcs: Pcs, args: string[]): Promise<number> => {
    const [id, ...more] = args;
    if (id === undefined) throw new PcsError(`You must specify a resource to ${verb}`);
    if (more.length > 0) throw new PcsUsageError();
    const cib = await pcs.cib();
    const resource = findResource(cib, id);
    if (!resource) throw new PcsError(`unable to find a resource/clone/group/bundle: ${id}`);
    if (resource.name === 'group') {
      const members = innerResources(resource).map(idOf).join(',');
      throw new PcsError(`unable to ${verb} a group, try one of the group's resource(s) (${members})`);
    }
    if (resource.name !== 'primitive') {
      const [inner] = innerResources(resource);
      const kind = resource.name === 'bundle' ? 'bundle' : 'clone';
      throw new PcsError(
        `unable to ${verb} a ${kind}, try the ${kind}'s resource: ${inner === undefined ? '' : idOf(inner)}`,
      );
    }
    const argv = ['crm_resource', '-r', id, entryOf(DEBUG, verb) ?? ''];
    if (pcs.options.has('--full')) argv.push('-V');
    if (pcs.options.force) argv.push('--force');
    const result = await runCrm(pcs, argv);
    // Both streams share a pipe, where the tool's buffered output comes last.
    for (const text of [result.stderr.trim(), result.stdout.trim()]) if (text !== '') pcs.print(text);
    return result.status;
  };
}
