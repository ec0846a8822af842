/** Steps that each remove one difference between the student's world and a reference. */

import { distinctBy } from '../../analysis/review/rule';
import { groupBy } from '../../kernel/group';
import { type Effect, effectsBetween, principal } from '../../lab/effects';
import { topicOf } from '../../lab/effects/fact';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { World } from '../../world/world';
import { fileWrittenBy } from '../line-names';
import { fileIn } from '../work/files';
import type { Line } from '../work/line';
import { aclUpdates } from './acl-updates';
import { configurationsOf, hasFailures, levelUpdates, parameterUpdates, removals, updates } from './cib-updates';
import { factUpdate } from './fact-updates';
import { hunksBetween, sedFor } from './file-updates';
import { statementUpdates } from './statement-updates';
import { lineOn, type Step } from './typing';

/** Files that differ in more places were written in another way. */
const HUNKS_MAX = 12;

const stepOn = (machine: string, commands: readonly string[]): Step => commands.map((each) => lineOn(machine, each));

export const textOfStep = (step: Step): string => step.map((line) => `${line.machine}# ${line.command}`).join('\n');

export function factSteps(effects: readonly Effect[], { machines }: World): Step[] {
  // Two worlds differ in unrelated things, so no topic's differences imply another's.
  const steps = [...groupBy(effects, ({ key }) => topicOf(key)).values()]
    .flatMap(principal)
    .filter(({ subject }) => Object.hasOwn(machines, subject))
    .map((effect) => stepOn(effect.subject, factUpdate(effect)));
  return distinctBy(steps, textOfStep).filter(({ length }) => length > 0);
}

export function fileSteps(machine: string, path: string, present?: string, wanted?: string): Step[] {
  const hunks = present && wanted && present !== wanted ? hunksBetween(present, wanted) : [];
  const line = hunks.length > 0 ? /^([^-\n].*)\n$/.exec(wanted ?? '')?.[1] : undefined;
  if (line !== undefined) return [stepOn(machine, [`echo ${quoteIfNeeded(line)} > ${quoteIfNeeded(path)}`])];

  return hunks.length > HUNKS_MAX ? [] : hunks.map((hunk) => stepOn(machine, [sedFor(path, hunk)]));
}

export const editedPaths = (lines: readonly Line[]): string[] => [
  ...new Set(lines.flatMap(({ command }) => fileWrittenBy(command) ?? [])),
];

export const statementSteps = (present: World, reference: World, lines: readonly Line[]): Step[] =>
  Object.keys(present.machines).flatMap((machine) =>
    editedPaths(lines)
      .flatMap((path) => statementUpdates(path, fileIn(present, machine, path), fileIn(reference, machine, path)))
      .map((command) => stepOn(machine, [command])),
  );

function clusterSteps(present: World, reference: World, commandsFor: typeof updates): Step[] {
  return configurationsOf(present, reference).flatMap((each) =>
    commandsFor(each).map((command) => stepOn(each.machine, [command])),
  );
}

/** Changes what exists in both worlds. Of files, only those are compared that one of `lines` edits. */
export function settingSteps(present: World, reference: World, lines: readonly Line[]): Step[] {
  const files = Object.keys(present.machines).flatMap((machine) =>
    editedPaths(lines).flatMap((path) =>
      fileSteps(machine, path, fileIn(present, machine, path), fileIn(reference, machine, path)),
    ),
  );
  // A service that runs in one world only, and is enabled in neither, is the cluster's to start.
  const facts = effectsBetween(present, reference).filter(
    ({ key, boot, was }) => !/^service \S+ running$/.test(key) || boot || was.boot,
  );
  // Levels are a whole: with one of them corrected, another may still be unsafe.
  const levels = clusterSteps(present, reference, levelUpdates).flat();
  return [
    ...files,
    ...factSteps(facts, present),
    ...clusterSteps(present, reference, updates),
    ...configurationsOf(present, reference).flatMap((each) =>
      aclUpdates(each).map((some) => stepOn(each.machine, some)),
    ),
    ...(levels.length > 0 ? [levels] : []),
  ];
}

export const parameterSteps = (present: World, reference: World): Step[] =>
  clusterSteps(present, reference, parameterUpdates);

export const removalSteps = (present: World, reference: World): Step[] => clusterSteps(present, reference, removals);

/** A recorded failure outlives its cause. */
export const cleanupSteps = (world: World): Step[] =>
  clusterSteps(world, world, ({ machine }) => (hasFailures(world, machine) ? ['pcs resource cleanup'] : []));

/** A mirror takes longer to synchronize than a cluster takes to come to rest. */
export function waitSteps({ machines }: World): Step[] {
  const steps = Object.values(machines).flatMap(({ name, drbd = {} }) =>
    Object.entries(drbd)
      .filter(([, { peer, disk }]) => peer && disk?.meta.state === 'Inconsistent')
      .map(([resource]) => stepOn(name, [`drbdadm wait-sync ${quoteIfNeeded(resource)}`])),
  );
  return steps.slice(0, 1);
}
