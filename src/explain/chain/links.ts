/** The facts behind a failure are those that its cure changes. */

import { targetsOf } from '../../analysis/facts/meaning';
import { type Effect, effectsBetween, factOf } from '../../lab/effects';
import { nameIn } from '../../lab/effects/fact';
import { isWarning } from '../../lab/effects/principal';
import { pcsForm } from '../../simulation/scripts/pcs-form';
import type { World } from '../../world/world';
import { commandOf } from '../cause';
import { namesIn } from '../edits/tokens';
import { reversed } from '../repair/fact-updates';
import { repartitions } from '../repair/volume-updates';
import { resourcesOf } from '../rules/difference';
import type { Line } from '../work/line';
import type { Cure } from './cure';
import { effectsOfLine, haveSameValues, historyOf, idOf, mainEffectsOf, telling } from './history';
import { cluesOf, type Inquiry } from './inquiry';
import type { Origin } from './origin';
import { originOf } from './provenance';

export interface Link {
  /** What the cure changes. `was` is what the student has. */
  readonly wanted: Effect;
  /** The command of the cure that changes it. */
  readonly step: Line;
  /** Absent if no line has to do with it. */
  readonly origin?: Origin;
  /** A line looked like the origin, but no experiment bore that out. */
  readonly isUntraced?: boolean;
  /** A replay with the origin corrected has passed. */
  readonly isBorneOut?: boolean;
}

/** A word in which the student's line differs from the cure says more than one that the check names. */
const OWN_WORD_SCORE = 3;

const wordsIn = (text: string) => namesIn(text).filter(({ length }) => length > 3);

function relevanceOf(inquiry: Inquiry, cure: Cure, { wanted, origin }: Link): number {
  const clues = wordsIn(cluesOf(inquiry));
  const named = wordsIn(wanted.key.replace(/^\S+/, ''));

  const right = cure.typed.flatMap(({ line }) => wordsIn(line.command));
  const own = origin?.isMistake ? wordsIn(origin.played.line.command).filter((word) => !right.includes(word)) : [];
  const isOwn = [...named, ...wordsIn(String(wanted.was.now))].some((word) => own.includes(word));
  return named.filter((word) => clues.includes(word)).length + (isOwn ? OWN_WORD_SCORE : 0);
}

/** One command may change more than the check needs. A warning, such as a syntax error, always counts. */
function mostRelevant(inquiry: Inquiry, cure: Cure, links: readonly Link[]): Link[] {
  const scores = links.map((link) => relevanceOf(inquiry, cure, link));
  const best = links.filter((_, at) => scores[at] === Math.max(...scores));
  const isWarned = ({ wanted }: Link) => isWarning({ ...reversed(wanted), unreadBy: undefined });
  const warnings = links.filter(isWarned).map((link) => ({ ...link, origin: link.origin ?? best[0]?.origin }));
  return [...warnings, ...best.filter((link) => !isWarned(link))];
}

/** If the command corrects what a line did "instead", that is the fact to tell. */
function withoutDetours(links: readonly Link[]): readonly Link[] {
  for (const { origin } of links) {
    const strays = origin?.kind === 'instead' ? origin.strays?.map(idOf) : [];
    const direct = links.filter(({ wanted }) => strays?.includes(idOf(wanted)));
    if (origin && direct.length > 0)
      return direct.map((link) => ({ ...link, origin: { ...origin, kind: 'set', strays: [] } }));
  }
  return links;
}

/** A line that copies a wrong setting to other machines is no second mistake. */
function withFirstOrigin(link: Link, links: readonly Link[]): Link {
  if (link.origin?.kind === 'replaced') return link;
  if (!link.origin || !/^(scp|rsync|pcs cluster (sync|reload)) ?/.test(pcsForm(link.origin.played.line.command)))
    return link;

  const { machine } = link.origin.played.line;
  const source = links.find(({ wanted }) => wanted.subject === machine && wanted.key === link.wanted.key);
  return source?.origin ? { ...link, origin: source.origin } : link;
}

/** A value that the model has too is normally no mistake. It is one if the cure needs both it and another of its line changed. */
function withBlamedLine({ work }: Inquiry, link: Link, links: readonly Link[]): Link {
  const { origin, wanted } = link;
  if (origin || !wanted.key.startsWith('parameter ') || !wanted.was.now) return link;

  const played = historyOf(work).changesOf(wanted).at(-1)?.played;
  const blamed = links.find((each) => each.origin?.kind === 'set' && each.origin.played === played);
  return blamed ? { ...link, origin: blamed.origin } : link;
}

/** A command has side effects. Where the student's value is the one that the model ends with, it is no cause. */
function unlikeModel({ model: { replay } }: Inquiry, changed: readonly Effect[]): readonly Effect[] {
  const solved = replay?.before(replay.played.length);
  const unlike = changed.filter(({ subject, key, was }) => {
    const fact = solved && factOf(solved, subject, key);
    return !fact?.now || !haveSameValues(fact, was);
  });

  return unlike.length > 0 ? unlike : changed;
}

/** In the order of the cure's commands, so a prerequisite comes first. */
export function linksOf(inquiry: Inquiry, cure: Cure): Link[] {
  const differences = new Map(effectsBetween(inquiry.world, cure.world).map((effect) => [idOf(effect), effect]));
  const links = cure.typed.flatMap(({ line: step, before, ended }) => {
    // A file system stays on its volume, although the cluster may take that to another node.
    const changed = effectsOfLine(step, before, ended).flatMap((effect) =>
      /^volume \S+ format$/.test(effect.key) && step.command.startsWith('mkfs')
        ? effect
        : (differences.get(idOf(effect)) ?? []),
    );
    for (const effect of changed) differences.delete(idOf(effect));

    // The table is on the disk already, although the kernel hasn't read it.
    const facts = changed.filter(({ key }) => !(step.command.startsWith('partprobe') && key.endsWith(' table')));
    const told = telling(unlikeModel(inquiry, facts), step);
    const own = told.map((wanted) => ({ wanted, step, origin: originOf(inquiry, wanted, step) }));
    return mostRelevant(inquiry, cure, withoutDetours(own));
  });

  // The tool that a line needs on another node is beside the point.
  const isTool = ({ wanted, origin }: Link) => origin?.kind === 'hidden' && wanted.key.startsWith('package ');
  const main = links.filter((link) => !link.wanted.isDetail && !isTool(link));
  return (main.length > 0 ? main : links).map((link) => withBlamedLine(inquiry, withFirstOrigin(link, links), links));
}

/**
 * Whether a cure makes the model's file or volume, and points the work at that in place of the student's own. Unless the
 * check asks for the name, this is another solution, and says nothing about what is wrong with theirs.
 */
function imposesName(inquiry: Inquiry, cure: Cure): boolean {
  const { work, world } = inquiry;
  const namesOf = (effects: readonly Effect[]) =>
    effects.flatMap(({ key, was }) => (/^(file \S+$|volume )/.test(key) && was.now === false ? nameIn(key) : []));
  const changes = effectsBetween(world, cure.world);
  const made = namesOf(changes).filter((name) => !cluesOf(inquiry).includes(name));
  const own = namesOf(work.played.flatMap(mainEffectsOf));

  const isAmong = (names: readonly string[], value: Effect['now']) =>
    names.includes(`${value}`.replace(/^\/dev\//, ''));
  return changes.some(
    ({ key, now, was }) => key.startsWith('parameter ') && isAmong(made, now) && isAmong(own, was.now),
  );
}

/** Whether a cure changes a parameter that the student has as the model does. It adapts that to a mistake elsewhere. */
function adaptsToMistake({ world, model: { replay } }: Inquiry, cure: Cure): boolean {
  const solved = replay?.before(replay.played.length);
  return effectsBetween(world, cure.world).some(
    ({ subject, key, now, was }) =>
      solved && key.startsWith('parameter ') && now && was.now && factOf(solved, subject, key).now === was.now,
  );
}

const doublesProfile = ({ world }: Inquiry, cure: Cure): boolean =>
  effectsBetween(world, cure.world).some(
    ({ key, now, was }) => /^profile .* copies$/.test(key) && Number(now) > Number(was.now),
  );

/** Whether a cure makes a resource beside the student's own for the same job, more often than the model has one. */
function doublesResource({ world, model: { replay } }: Inquiry, cure: Cure): boolean {
  const solved = replay?.before(replay.played.length);
  const jobsIn = (each: World) =>
    resourcesOf(each).flatMap(({ type, parameters }) => [type, ...targetsOf(parameters).map((to) => `${type} ${to}`)]);
  const countIn = (each: World, job: string) => jobsIn(each).filter((other) => other === job).length;

  return jobsIn(cure.world).some(
    (job) => solved && countIn(cure.world, job) > Math.max(countIn(world, job), countIn(solved, job), 1),
  );
}

/** A cure must go on from the student's work, and not do the model's over it. */
export const respectsWork = (inquiry: Inquiry, cure: Cure): boolean =>
  !imposesName(inquiry, cure) &&
  !adaptsToMistake(inquiry, cure) &&
  !doublesProfile(inquiry, cure) &&
  !doublesResource(inquiry, cure) &&
  !cure.typed.some(({ line }) => repartitions(commandOf(line), inquiry.work.played));
