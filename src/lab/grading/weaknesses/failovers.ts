/**
 * Whether the services come back in time when their node dies, and stay. Other searches try fencing and takeovers by
 * themselves, so the whole failover is played only where more can go wrong: the cluster is slow, or a job may interfere.
 */
import { isIdle } from '../../../analysis/facts/clusters';
import { observe, type ServiceState } from '../../../analysis/judge/observe';
import { isWell } from '../../../analysis/recovery/assessment';
import { delayText } from '../../../analysis/recovery/messages';
import { type Baseline, forkOf } from '../../../analysis/stress/baseline';
import type { Fork } from '../../../analysis/stress/fork';
import { scenarioTitle, symptomText } from '../../../analysis/stress/messages';
import { playScenario } from '../../../analysis/stress/play';
import { injectFault } from '../../../faults/inject';
import { newEntries } from '../../../faults/watchers/watcher';
import { inBoth } from '../../../text/translated';
import type { HistoryKind } from '../../../world/history';
import type { Search, Weakness } from './weakness';

/** With the default timers, a cluster acts on a node's loss in a third of this time. */
const REACTION_MS = 30_000;
/** Far below the time for recovery, however many short delays make it up. */
const PROMPT_MS = 120_000;
const POLL_MS = 5_000;
const REACTIONS: readonly HistoryKind[] = ['pacemaker.fencing', 'resource.started'];

const JOB_ADVICE = {
  ko: '페일오버 중이나 그 뒤에 실행되는 cron 작업, 타이머, 스크립트를 확인합니다.',
  en: 'Check the cron jobs, timers and scripts that run during or after a failover.',
};

async function recoversPromptly({ world, observation }: Baseline, machine: string): Promise<boolean> {
  const { runtime } = forkOf(world);
  runtime.transact((draft) => injectFault(draft, { kind: 'power', machine, action: 'off' }));

  const hasReacted = () => newEntries(world, runtime.world).some(({ kind }) => REACTIONS.includes(kind));
  if ((await runtime.run(world.now + REACTION_MS, hasReacted)) !== 'stopped') return false;

  const working = observation.services.filter(isWell).map(({ service }) => service.id);
  const isBack = (state: ServiceState) => !working.includes(state.service.id) || state.isUp;
  while (runtime.world.now < world.now + PROMPT_MS) {
    await runtime.run(runtime.world.now + POLL_MS);
    if (isIdle(runtime.world) && observe(runtime.world, observation).services.every(isBack)) return true;
  }
  return false;
}

/** A service that has no other node or no quorum is another search's matter, and a lab may tolerate that. */
function wasTakenOver({ observer }: Fork, id: string): boolean {
  const { outages, holders } = observer.stateOf({ id });

  return outages.length > 0 || holders.length > 0;
}

async function afterLossOf(machine: string, baseline: Baseline): Promise<Weakness[]> {
  const scenario = { id: `power-off:${machine}`, faults: [{ kind: 'power-off', machine }] } as const;
  const { fork, symptoms } = await playScenario({ ...baseline, skipsLookAhead: false }, scenario);

  return symptoms.flatMap((symptom): Weakness[] => {
    if (!('service' in symptom)) return [];

    const { service } = symptom;
    const late = fork.observer.lateRecoveries.get(service);
    const delay = fork.pending ?? late?.delay;
    const suspectsJob = baseline.hasJobs && wasTakenOver(fork, service);
    if (!late && !delay && !suspectsJob) return [];

    const text = inBoth((language) => `${scenarioTitle(scenario)[language]}: ${symptomText(symptom)[language]}`);
    const advice = delay ? delayText(delay) : suspectsJob ? JOB_ADVICE : undefined;
    return [{ id: 'failover-fails', resources: [service], scenario, text, advice }];
  });
}

export const failovers: Search = async (baseline, matters) => {
  const holders = baseline.observation.services
    .filter(({ service }) => matters({ id: 'failover-fails', resources: [service.id] }))
    .flatMap(({ holders }) => holders.slice(0, 1));

  const found: Weakness[] = [];
  for (const machine of new Set(holders))
    if (baseline.hasJobs || !(baseline.topology.isVrrp || (await recoversPromptly(baseline, machine))))
      found.push(...(await afterLossOf(machine, baseline)));

  return found;
};
