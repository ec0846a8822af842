/** While a failover runs or a machine boots, what is wrong now says nothing about what the student has to do. */
import { guestState, guestsOn } from '../../agents/facts/virtual-domain';
import { isIdle } from '../../analysis/facts/clusters';
import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import type { Advice } from './advice';

/** Within this time the cluster notices a lost node. */
const SLICE_MS = 10_000;
/** Longer than the pause between two rounds of a fence loop. */
const QUIET_MS = 120_000;
/** A cluster that takes longer counts as never settling. */
const WAIT_MS_MAX = 180_000;

const ACTIVITY = /^(resource|power|membership|quorum|pacemaker\.fenc)/;

const WAIT = {
  nudge: {
    ko: '클러스터가 아직 전환 중이거나 머신이 부팅 중입니다. 끝날 때까지 기다리십시오. 시간을 멈췄다면 다시 흐르게 하십시오.',
    en: 'The cluster is still at work, or a machine is booting. Wait until that is over. If time is paused, resume it.',
  },
  diagnosis: {
    ko: '장애를 알아채고 펜싱하고 리소스를 옮기고 부팅하는 데에는 시간이 걸립니다. 그동안에는 아무것도 바꾸지 않습니다.',
    en: 'It takes time to notice a failure, to fence, to move resources and to boot. Change nothing meanwhile.',
  },
};

const hasBootingGuest = (world: World) =>
  Object.values(world.machines).flatMap(guestsOn).map(guestState).includes('booting');

const isChanging = (world: World) =>
  !isIdle(world) || Object.values(world.machines).some(({ power }) => power === 'booting');

/** The world in which a copy that is left alone has come to rest. Null if it is at rest already, or never will be. */
const restOf = weakMemoize(async (world: World): Promise<World | null> => {
  const copy = new Sandbox(world);
  let rest: World | null = null;

  while (copy.world.now < (rest ? rest.now + QUIET_MS : world.now + SLICE_MS)) {
    const before = copy.world;
    await copy.wait(SLICE_MS);

    const hasActed = copy.world.history.some(({ id, kind }) => id >= before.sequence && ACTIVITY.test(kind));
    // A guest boots within one slice.
    const hasBooted = hasBootingGuest(before) && !hasBootingGuest(copy.world);
    if (!hasActed && !hasBooted && !(isChanging(before) && isChanging(copy.world))) continue;
    if (copy.world.now > world.now + WAIT_MS_MAX) return null;
    rest = copy.world;
  }
  return rest;
});

/** The advice to wait, if that is what a goal or trial needs first. */
export async function waitAdvice(lab: Lab, world: World, id: string): Promise<Advice | null> {
  // Neither an answer nor a puzzle's run depends on the cluster's coming to rest.
  const isQuestion = lab.goals.some((goal) => goal.id === id && goal.question);
  if (isQuestion || lab.hints.some((hint) => hint.goal === id && hint.do)) return null;

  const rest = await restOf(world);
  if (!rest) return null;

  const machine = lab.machines.find((name) => {
    const [now, then] = [world, rest].map(({ machines }) => entryOf(machines, name));
    return now?.power === 'running' && then?.power === 'running' && now.boot === then.boot;
  });
  const text = `sleep ${Math.ceil((rest.now - world.now) / 1000)}`;
  return machine === undefined
    ? { ...WAIT, command: null, instruction: WAIT.nudge }
    : { ...WAIT, command: { machine, text } };
}
