/** Repeats a check that has passed: on each node, from each client and after each takeover. See docs/reference/judge.md. */
import { checkBaselineOf } from '../../../analysis/stress/baseline';
import { isRestricted } from '../../../analysis/stress/restrictions';
import { tryTakeover } from '../../../analysis/stress/takeover';
import type { Pause } from '../../../kernel/runtime';
import { joined, type Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Check, Lab } from '../../format/model';
import { failureOf } from '../checks';
import type { Failure } from '../failure';
import { unwatched } from '../invariants';
import { lastingFailure } from '../lasting-failure';
import { movableService, movedText } from './moves';
import { addressOf, clientsOf, followedResource, isRequest, machineOf, namesNode, nodesOf } from './scope';

/** A server that has just started gets this long, which outlasts the grace period of NFS. */
const WARM_UP_SECONDS = 120;

function onMachine(check: Check, machine: string): Check {
  const { probe, behaviour } = check;
  return {
    ...check,
    probe: probe && { ...probe, machine },
    behaviour: behaviour?.servedAt ? { ...behaviour, servedAt: { ...behaviour.servedAt, from: machine } } : null,
  };
}

/** The symptom is left out, because it was seen in a copy and can't be diagnosed in the student's world. */
const told = (tried: Translated, { reason }: Failure): Failure => ({ reason: joined(tried, reason), isLasting: true });

async function failureOnOthers(check: Check, machines: readonly string[], world: World): Promise<Failure | null> {
  for (const machine of machines.filter((name) => name !== machineOf(check))) {
    const failure = await failureOf(onMachine(check, machine), world);
    if (failure)
      return told({ ko: `${machine}에서도 확인했습니다.`, en: `This was also tried on ${machine}.` }, failure);
  }
  return null;
}

/** Null if the check also passes in every other sample. Whether a node can take over at all is for other checks to say. */
export async function sampleFailure(check: Check, lab: Lab, present: World, pause?: Pause): Promise<Failure | null> {
  const world = unwatched(present);
  if (namesNode(check, world)) return null;
  if (!isRequest(check) && !followedResource(check)) return failureOnOthers(check, nodesOf(check, world), world);

  const baseline = await checkBaselineOf(world);
  const { address, owner } = addressOf(check, baseline) ?? {};
  const clients = address === undefined ? [] : clientsOf(check, address, lab, world);
  const refusal = await failureOnOthers(check, clients, world);
  const selector = followedResource(check) ?? owner;
  const state = selector && movableService(selector, baseline);
  if (refusal || !state) return refusal;

  const { id } = state.service;
  for (const { machine } of baseline.topology.nodes) {
    if (state.holders.includes(machine) || isRestricted(baseline, id, machine)) continue;

    // A node can't reach its own guest through macvtap.
    const others = clients.filter((name) => name !== machine);
    const failureIn = async (copy: World) => (await failureOf(check, copy)) ?? failureOnOthers(check, others, copy);

    const { moved } = await tryTakeover(baseline, id, machine, pause);
    const failure = moved && (await lastingFailure(moved, WARM_UP_SECONDS, failureIn));
    if (failure) return told(movedText(id, machine), failure);
  }
  return null;
}
