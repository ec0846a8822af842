/** `--restart`: holds a resource down by a change of the configuration, and takes the change back. */

import type { Node, Resource } from '../../../../pacemaker/scheduler/model/resource';
import { element } from '../../../../xml/new';
import { EX, type Tool } from '../tool';
import { type Context, fail, isConfigured } from './context';
import { constraint, nodeNamed, put } from './move';
import { isUp, Outage } from './outage';
import { overrideMeta } from './parameters';
import { timedOut } from './timeout';

/** A change that keeps a resource down. */
interface Hold {
  /** The node to which it is limited. Such a restart prints no progress. */
  readonly node?: string;
  release(): void;
}

const STAGES = {
  down: { verb: 'stop', noun: 'shutdown' },
  up: { verb: 'start again', noun: 'restart' },
} as const;

function ban(tool: Tool, resource: Resource, node: Node): Hold {
  const location = constraint('ban', resource.id, node, false, null);
  put(tool, location);
  const input = element(location.name, { id: location.attributes.id ?? '' });
  return { node: node.name, release: () => tool.change({ kind: 'delete', section: 'constraints', input }) };
}

/** Takes a resource down: a clone or bundle on the given node only, anything else everywhere. */
function holdDown(context: Context, resource: Resource): Hold {
  const { tool, id } = context;
  const name = tool.args.value('node');
  const node = name === undefined ? null : nodeNamed(context, name);
  const replicated = ['clone', 'bundle'].includes(resource.top.kind) ? resource.top : null;

  if (!isUp(replicated ?? resource, node?.name))
    tool.report(`${id} is not running ${node ? `on ${node.name}` : 'anywhere'} and so cannot be restarted`);
  else if (!isConfigured(tool, resource))
    tool.report(`Could not set target-role for ${id}: No such device or address (6)`);
  else if (replicated && node) return ban(tool, replicated, node);
  else return { release: overrideMeta(context, 'target-role', 'stopped') };
  return fail('', EX.noSuch);
}

const bullets = (resources: readonly Resource[]) => resources.map(({ id }) => ` * ${id}\n`).join('');

export async function restart(context: Context): Promise<number> {
  const { tool, cluster, id } = context;
  const hold = holdDown(context, context.resource as Resource);
  const outage = new Outage(tool, cluster, hold.node);
  const say = (text: string) => hold.node === undefined && tool.inform(text);

  async function reaches(state: keyof typeof STAGES): Promise<boolean> {
    const { verb, noun } = STAGES[state];
    say(`Waiting for ${outage.affected.length} resources to ${verb}:\n${bullets(outage.affected)}`);
    const late = await outage.reach(state);
    say(bullets(late));
    if (late.length > 0) tool.report(`Could not complete ${noun} of ${id}, ${late.length} resources remaining`);
    return late.length === 0;
  }

  const wentDown = await reaches('down');
  hold.release();
  return wentDown && (await reaches('up')) ? EX.ok : timedOut(tool);
}
