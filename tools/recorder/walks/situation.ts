import type { Dice } from '../../../test/conformance/random-clusters/dice';
import { type Facts, full, NODES } from '../../../test/conformance/walks/outcome';
import type { WalkStep } from './step';

export interface Resource {
  readonly id: string;
  readonly address: string;
  kind: 'dummy' | 'address' | 'clone' | 'promotable';
  group?: string;
}

/** What the administrator remembers of the walk so far. */
export interface History {
  readonly dice: Dice;
  readonly isRough: boolean;
  readonly resources: Resource[];
  /** Commands that take earlier steps back. */
  readonly undo: string[];
  count: number;
  isPartitioned: boolean;
}

export interface Choice {
  /** Zero if the step is impossible now. */
  readonly weight: number;
  readonly step: WalkStep;
  /** Updates the history if the step is taken. */
  readonly remember?: () => unknown;
}

export const isCloned = ({ kind }: Resource): boolean => kind === 'clone' || kind === 'promotable';

export const outerId = (resource: Resource): string =>
  resource.group ?? (isCloned(resource) ? `${resource.id}-clone` : resource.id);

/** Draws the nodes and the resource that the next step may concern. Some node must see a DC. */
export function drawSituation(history: History, views: Record<string, Facts>) {
  const { dice, resources, undo } = history;
  const live = NODES.filter((node) => views[node]?.dc);
  const quorate = live.filter((node) => views[node]?.cluster === 'quorate');
  const terminal = dice.pick(quorate.length > 0 ? quorate : live);
  const facts = views[terminal] ?? {};
  const resource = dice.pick(resources);

  return {
    history,
    dice,
    terminal,
    resource,
    outer: outerId(resource),
    /** The resource, or its group or clone. */
    target: dice.pick([resource.id, outerId(resource)]),
    host: full(dice.pick(NODES)),
    victim: dice.pick(live),
    runsOn: dice.shuffled(live).find((node) => facts[`runs ${resource.id}`]?.includes(node)),
    hasFailures: Object.keys(facts).some((name) => name.startsWith('fails')),
    /** Faults are rarer while the cluster is degraded. */
    faultFactor: quorate.length === NODES.length ? 1 : 0.3,
    typed: (weight: number, kind: string, cmd: string, reverse?: string): Choice => ({
      weight,
      step: { kind, node: terminal, cmd },
      remember: () => reverse && undo.push(reverse),
    }),
  };
}

export type Situation = ReturnType<typeof drawSituation>;
