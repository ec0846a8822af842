/** What the logs say that the scheduler's inputs cannot: results, and whatever happened between two inputs. */

import { inputName } from '../files/inputs';
import type { Secrets } from '../secrets';
import { SAVED_INPUT } from './align';
import { withoutDetails } from './merge';
import type { LogLine } from './parse';

interface Fact {
  readonly time: number;
  /** The node that logged it. */
  readonly witness: string;
}

export interface OperationResult extends Fact {
  readonly operation: string;
  readonly resource: string;
  readonly node: string;
  /** As logged: `ok`, `not running`, `Timed Out after 10s`. */
  readonly result: string;
  readonly reason: string;
}

export interface FenceResult extends Fact {
  readonly node: string;
  readonly action: string;
  readonly by: string;
  /** The program that asked for it. */
  readonly client: string;
  readonly isOk: boolean;
  readonly result: string;
  /** The fencer and the controller both report each result. */
  readonly daemon: string;
}

export interface LoggedTransition extends Fact {
  readonly input: string;
  readonly actions: readonly {
    readonly verb: string;
    readonly resource: string;
    readonly details: string;
    readonly remark: string;
  }[];
}

export interface LogFacts {
  readonly results: OperationResult[];
  readonly fenceResults: FenceResult[];
  readonly fenceRequests: (Fact & { readonly node: string; readonly client: string })[];
  /** The scheduler's reason for fencing a node. */
  readonly fenceReasons: (Fact & { readonly node: string; readonly reason: string })[];
  /** What fence agents printed as errors. */
  readonly agentErrors: (Fact & { readonly text: string })[];
  /** Corosync's ids of members that vanished without saying so. */
  readonly losses: (Fact & { readonly ids: readonly string[] })[];
  readonly quorum: (Fact & { readonly isQuorate: boolean })[];
  readonly transitions: LoggedTransition[];
  /** The times of each node's first line from the cluster's daemons and of its last from corosync. */
  readonly spans: Map<string, { readonly from: number; readonly to: number }>;
}

/** Only these daemons are believed: any program can log a line that looks like theirs. */
const DAEMONS = /^(pacemaker|corosync|crmd|pengine|stonith-ng)/;
const RESULT = /^Result of (\S+) operation for (\S+) on (\S+): (?:\d+ \((.*)\)|([^(]*?)(?: \((.*)\))?)$/;
const FENCE_OPERATION = /^Operation '?(\w+)'? (?:targeting|of) (\S+) (?:by|on) (.+?) for (\S+): (.*)/;
const PEER = /^Peer (\S+) was (?:not )?terminated \((\w+)\) by (.+?) (?:on behalf of|for) (\S+): (.*)/;
const REQUEST = /^Client (\S+) wants to fence \((?!on\))\w+\) '?([^\s']+)/;
const REASON = /node (\S+) will be fenced(?: \(.*?\))?: (.*)/i;
const AGENT_ERROR = /^fence_\w+\[\d+\] (?:stderr:|error output) \[ (?:[\d-]+ [\d:,]+ )?(?:ERROR: )(.*?) ?\]$/;
const ACTION = /^(?:Actions:|\*) +([A-Z][\w-]+) +(\S+) +\( *([^()]*?) *\)(?!.*blocked)(?: +due to (.*))?/;

/** `pacemaker-controld` of `pacemaker-controld.353@node3`. */
const programOf = (client: string) => client.replace(/[.@].*/, '');

export function factsOf(lines: readonly LogLine[], secrets: Secrets): LogFacts {
  const facts: LogFacts = {
    results: [],
    fenceResults: [],
    fenceRequests: [],
    fenceReasons: [],
    agentErrors: [],
    losses: [],
    quorum: [],
    transitions: [],
    spans: new Map(),
  };
  const planned = new Map<string, LoggedTransition['actions'][number][]>();
  for (const { time, node: witness, daemon, text: whole } of lines) {
    if (!DAEMONS.test(daemon)) continue;
    const span = facts.spans.get(witness);
    if (!span || daemon === 'corosync') facts.spans.set(witness, { from: span?.from ?? time, to: time });
    const text = withoutDetails(whole);
    const fact = { time, witness };
    const on = (pattern: RegExp, use: (...groups: string[]) => void) => {
      const match = pattern.exec(text);
      if (match) use(...match.slice(1).map((group = '') => group));
    };
    const fenced = (node: string, action: string, by: string, client: string, result: string) => {
      const outcome = { isOk: result.startsWith('OK'), result: secrets.mask(result.replace(' (complete)', '')) };
      if (action !== 'on')
        facts.fenceResults.push({ ...fact, node, action, by, client: programOf(client), daemon, ...outcome });
    };
    on(RESULT, (operation, resource, node, older, result, reason) =>
      facts.results.push({ ...fact, operation, resource, node, result: older || result, reason: secrets.mask(reason) }),
    );
    on(FENCE_OPERATION, (action, node, by, client, result) => fenced(node, action, by, client, result));
    on(PEER, fenced);
    on(REQUEST, (client, node) => facts.fenceRequests.push({ ...fact, node, client: programOf(client) }));
    on(REASON, (node, reason) => facts.fenceReasons.push({ ...fact, node, reason }));
    on(AGENT_ERROR, (error) => facts.agentErrors.push({ ...fact, text: secrets.mask(error) }));
    on(/Failed to receive the leave message\. failed: (.*)/, (ids) =>
      facts.losses.push({ ...fact, ids: ids.split(' ') }),
    );
    on(/^Quorum (lost|acquired)/, (change) => facts.quorum.push({ ...fact, isQuorate: change === 'acquired' }));
    on(ACTION, (verb, instance, details, remark) => {
      const action = { verb, resource: instance.replace(/:\d+$/, ''), details, remark };
      if (!planned.get(witness)?.push(action)) planned.set(witness, [action]);
    });
    on(SAVED_INPUT, (path) => {
      facts.transitions.push({ ...fact, input: inputName(path), actions: planned.get(witness) ?? [] });
      planned.delete(witness);
    });
  }
  return facts;
}
