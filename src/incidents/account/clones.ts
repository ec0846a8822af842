/** What logs show of clones, where there is no CIB. */

import type { LogFacts } from '../logs/facts';

/** The resources that have numbered instances, notifications or a promotion score. */
export function clonedResources(facts: LogFacts): Set<string> {
  const cloned = new Set(facts.of('action').flatMap(({ instance }) => /^(.*):\d+$/.exec(instance)?.[1] ?? []));
  for (const kind of ['stranded', 'begin', 'result'] as const)
    for (const { resource, task, source } of facts.of(kind))
      if (task === 'notify' || /([\w.-]+):\d+_[a-z]/.exec(source.text)?.[1] === resource) cloned.add(resource);
  for (const { source } of facts.of('attribute', 'abort')) {
    const scored = /(?:Setting |status-\w+-)master-([\w.-]+)/.exec(source.text)?.[1];
    if (scored) cloned.add(scored);
  }
  return cloned;
}

/** What a node reports after a restart says nothing of the instance that it may have run before. */
export function hasRestartedBy(node: string, time: number, facts: LogFacts): boolean {
  const activeAt = facts.of('peer').find(({ witness }) => witness === node)?.time ?? time;
  return facts.of('start').some((start) => start.witness === node && start.time > activeAt && start.time <= time);
}
