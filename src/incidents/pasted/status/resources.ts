/** The resource list of a status. */

import type { Line } from '../lines';

export interface ListedInstance {
  /** A primitive, or a cloned group whose members aren't shown. */
  readonly id: string;
  /** The outermost resource that it is part of. */
  readonly top: string;
  /** As printed: `Started`, `Master`, `Stopping`. Empty for a failed one without a role. */
  readonly role: string;
  readonly nodes: readonly string[];
  /** `FAILED`, and the words in parentheses on its line and on those of its parents. */
  readonly flags: readonly string[];
  /** It stands for a clone's instances on several nodes: `Started: [ node1 node2 ]`. */
  readonly isList: boolean;
  /** Null in a listing by node, which doesn't show clones. */
  readonly isCloned: boolean | null;
  /** The bundle whose replica it is, or is part of. */
  readonly bundle?: string;
  /** Its line shows an address beside its name, or IPaddr2 as its agent. */
  readonly hasAddress: boolean;
  readonly line: Line;
  /** The agent of a fence device. */
  readonly fenceAgent?: string;
}

export const COLLECTIVE =
  /^(Resource Group|Clone Set|Master\/Slave Set|(?:Container bundle|(?:Docker|[Pp]odman|rkt) container)(?: set)?): (\S+?)(?: \[(\S+)\])?( \(.*\))?:?$/;
export const PRIMITIVE =
  /^(\S+?) ?(?:\([\d.]+\) ?)?\((?:ocf|lsb|systemd|service|stonith|heartbeat|upstart|nagios):[^ ()]+\):?(.*)$/;
const STATE =
  /^(?:ORPHANED ?)?(?=[A-Z])(FAILED ?)?(?:(Started|Stopped|Master|Slave|Promoted|Unpromoted|Starting|Stopping|Promoting|Demoting|Migrating|Monitoring)(?![\w.-]) ?)?(?:\[(.*)\]|([\w.:-]+))?( FAILED)?$/;
export const ROLE_LIST = /^(Started|Stopped|Master|Slave|Promoted|Unpromoted)s?( \([^()]*\))?: \[(.*)\]$/;

const flagsIn = (text = '') => [...text.matchAll(/\(([^()]*)\)/g)].flatMap(([, list = '']) => list.split(/, ?/));
const namesIn = (text = '') => text.split(' ').filter(Boolean);
const baseOf = (id: string) => id.replace(/:\d+$/, '');

/** The reader returns null for a line that it doesn't know. `host` is the node above it, in a listing by node. */
export function instanceReader(): (line: Line, host: string | undefined) => ListedInstance[] | null {
  let open: { id: string; member: string | undefined; isBundle: boolean; flags: string[]; indent: number }[] = [];
  return (line, host) => {
    const instance = (id: string, role: string, nodes: string[], flags: string[]) => [
      {
        id: baseOf(id),
        top: open[0]?.id ?? id,
        role,
        nodes,
        flags: [...flags, ...open.flatMap((each) => each.flags)],
        isList: ROLE_LIST.test(line.text),
        isCloned: open[0]?.member !== undefined || id !== baseOf(id) || (host === undefined ? false : null),
        bundle: open[0]?.isBundle ? open[0].id : undefined,
        hasAddress: /\([\d.]+\) ?\(|:IPaddr2\)/.test(line.text),
        line,
        fenceAgent: /\(stonith:([^ ()]+)\)/.exec(line.text)?.[1],
      },
    ];
    const list = ROLE_LIST.exec(line.text);
    if (list) {
      const member = open[0]?.member;
      return member ? instance(member, list[1] ?? '', namesIn(list[3]), flagsIn(list[2])) : null;
    }
    const [, kind, id, member, flags] = COLLECTIVE.exec(line.text) ?? [];
    const [, primitive, rest = ''] = PRIMITIVE.exec(line.text) ?? [];
    open = open
      .slice(0, 2)
      .filter((each) => each.indent < line.indent || (primitive && each.member === baseOf(primitive)));
    if (id) {
      if (kind !== 'Resource Group') open = [];
      const own = [...flagsIn(flags), ...(kind === 'Master/Slave Set' ? ['promotable'] : [])];
      const isBundle = /container/i.test(kind ?? '');
      open.push({
        id,
        member: kind?.endsWith(' Set') ? (member ?? id) : undefined,
        isBundle,
        flags: own,
        indent: line.indent,
      });
      return [];
    }
    const [, before, role = '', several, one, after] = STATE.exec(rest.replace(/ ?\([^()]*\)/g, '').trim()) ?? [];
    const nodes = namesIn(several ?? one ?? host);
    const hasFailed = Boolean(before ?? after);
    if (!primitive || (!hasFailed && (role === '' || (role !== 'Stopped' && nodes.length === 0)))) return null;
    return instance(primitive, role, nodes, [...flagsIn(rest), ...(hasFailed ? ['FAILED'] : [])]);
  };
}
