/** From a fact that the failing check depends on to the line that left it so. */

import { type Effect, type Fact, factOf } from '../../lab/effects';
import { clusterNameOf } from '../../lab/effects/cibs';
import { isOfCluster, nameIn, topicOf } from '../../lab/effects/fact';
import { isSamePlace } from '../edits/likeness';
import { assignmentsIn, hasValue, isTypo, namesIn, pathsIn, programOf, verbOf } from '../edits/tokens';
import { fileWrittenBy } from '../line-names';
import { isRetry } from '../model/retries';
import { isCommand, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { hiddenFile, missedMount, otherFile } from './file-origins';
import { type Change, effectsOf, haveSameValues, historyOf, idOf, isInEffect, mainEffectsOf, telling } from './history';
import { hiddenLevel, onlyInReplay, unsynced } from './indirect-origins';
import type { Inquiry } from './inquiry';
import type { Origin } from './origin';
import { restatement } from './restatement';
import { wrongScope } from './wrong-scope';

/** Whether the model has these values too, if only on its way. */
function isInModel({ model }: Inquiry, fact: Fact): boolean {
  const changes = model.replay ? historyOf(model.replay).changesOf(fact) : [];
  return changes.some(({ effect }) => haveSameValues(effect, fact));
}

/** What is left of a line that the model doesn't do. */
export function straysOf(inquiry: Inquiry, played: PlayedLine): Effect[] {
  const { world } = inquiry;
  const left = effectsOf(played).filter((each) => isInEffect(each, world));
  const isEdit = fileWrittenBy(played.line.command) !== undefined;
  return telling(left, played.line)
    .filter(({ key }) => isEdit || !/^file .* content$/.test(key))
    .map((each) => ({ ...each, ...factOf(world, each.subject, each.key) }))
    .filter((each) => !isInModel(inquiry, each));
}

/** A package's or a command's defaults are not what the student has set. */
function isIntended({ played, effect }: Change): boolean {
  const { command } = played.line;
  if (verbOf(command) === 'dnf install') return false;
  return mainEffectsOf(played).includes(effect) || effect.now !== false;
}

/** A lab may have one value tried before another, and then the second step is just not done yet. */
const isSuggested = ({ work }: Inquiry, { played, effect }: Change): boolean =>
  assignmentsIn(played.line.command).some(({ text, name, value }) => {
    const fact = `${effect.key} ${effect.now}`;
    return fact.includes(name) && fact.includes(value) && work.lab.text.en.includes(`\`${text}\``);
  });

/** A new file gets an owner and a mode, whether or not its line names them. */
const isDefault = ({ played, effect }: Change): boolean =>
  /^file .* (owner|group|mode|label)$/.test(effect.key) &&
  effect.was.now === false &&
  !played.line.command.includes(String(effect.now));

function clusterOf({ played: { line, after } }: Change): string | undefined {
  const machine = after.machines[line.machine];
  return machine && clusterNameOf(machine);
}

/** Two clusters may each have a resource of the same name, and those share one history. */
const areInOneCluster = (one: Change, other: Change): boolean =>
  !isOfCluster(one.effect.subject) || clusterOf(one) === clusterOf(other);

function lastChange(inquiry: Inquiry, wanted: Effect): Origin | undefined {
  const { work, model } = inquiry;
  const { was } = wanted;
  const changes = historyOf(work).changesOf(wanted).filter(isIntended);
  const last = changes.at(-1);
  if (!last) return undefined;

  const { played, effect } = last;
  const isOwn = !model.vouchesFor(played.line);
  const isMistake = isOwn && !isInModel(inquiry, effect) && !isSuggested(inquiry, last);
  const isTemporary = ({ now, boot, was: old }: Effect) =>
    now === wanted.now && now !== old.now && boot !== undefined && boot !== now;
  if (isTemporary(effect)) return { kind: 'temporary', played, isMistake };
  if (!haveSameValues(effect, was)) return undefined;
  if (isDefault(last)) return { kind: 'default', played, isMistake: false };
  if (
    !played.line.command.includes('--now') &&
    was.boot === wanted.now &&
    was.now !== wanted.now &&
    effect.boot !== effect.was.boot
  )
    return { kind: 'pending', played, isMistake: false };

  const previous = changes.at(-2);
  if (previous && isTemporary(previous.effect) && /reload|restart|reboot|power|fence/.test(played.line.command))
    return { kind: 'discarded', played: previous.played, other: played, isMistake: true };

  const wasRight = previous && (previous.effect.boot ?? previous.effect.now) === (wanted.boot ?? wanted.now);
  if (
    wasRight &&
    previous.played.line.machine === wanted.subject &&
    played.line.machine !== wanted.subject &&
    /^(setting|file) /.test(wanted.key)
  )
    return { kind: 'replaced', played, other: previous.played, isMistake: true };
  if (previous && haveSameValues(previous.effect, wanted) && isOwn && areInOneCluster(previous, last))
    return { kind: 'overwritten', played, other: previous.played, isMistake: true };

  // Taking back a constraint that was wrong anyway is no mistake.
  if (previous && effect.now === false && topicOf(wanted.key) === 'constraint') return undefined;

  // Saving a value, or loading it, only copies what an earlier line has set.
  const isCopy = ({ effect: { now, boot, was: old } }: Change) =>
    now === boot && (now === old.now || boot === old.boot);
  const hasSet = ({ effect: { now, boot, was: old } }: Change) =>
    (now !== old.now && now === was.now) || (boot !== old.boot && boot === was.now);
  const author = previous && isCopy(last) && hasSet(previous) ? previous : last;
  const isWrong = !model.vouchesFor(author.played.line) && !isInModel(inquiry, effect) && !isSuggested(inquiry, author);
  return isWrong ? { kind: 'set', played: author.played, isMistake: true } : undefined;
}

/** The cure takes back a line. The student may have typed it again, corrected, without removing what it had made. */
function takenBack({ model }: Inquiry, step: Line): Origin | undefined {
  const at = model.attempts.findIndex(({ line }) => line === step.reverses);
  const played = model.attempts[at];
  if (!played) return undefined;

  const other = model.attempts
    .slice(at + 1)
    .find(({ line, status }) => status === 0 && isRetry(played.line, line, model.nearest.likeness));
  return { kind: other ? 'leftover' : 'set', played, other, isMistake: true };
}

/** The cure does the job of a line that has failed, or moves the file that a line has written. */
function completed({ model }: Inquiry, step: Line): Origin | undefined {
  const played = model.attempts.find(({ line }) => line === step.completes);
  if (!played) return undefined;

  const isOnHolder = step.machine !== played.line.machine && !/^(mv|\\cp) /.test(step.command);
  if (played.status === 0 && isOnHolder) return { kind: 'hidden', played, thing: step.machine, isMistake: true };

  return played.status === 0
    ? { kind: 'unread', played, thing: pathsIn(step.command)[0], isMistake: true }
    : { kind: 'failed', played, isMistake: true };
}

/** The student has edited the file, or made the resource or account, but without this setting. */
function omission(inquiry: Inquiry, wanted: Effect, step: Line): Origin | undefined {
  const { work, model } = inquiry;
  const { subject, key } = wanted;
  const path = fileWrittenBy(step.command);
  const edit = model.attempts.findLast(
    ({ line }) => path !== undefined && line.machine === step.machine && fileWrittenBy(line.command) === path,
  );
  const hasSetIt = (each: Effect) => idOf(each) === idOf(wanted) && (each.boot ?? each.now) === wanted.now;
  if (edit && effectsOf(edit).some(hasSetIt)) return undefined;

  if (edit && edit.status === 0 && !model.vouchesFor(edit.line)) {
    const strays = straysOf(inquiry, edit).filter((each) => topicOf(each.key) !== 'file');
    if (strays.length > 0) return { kind: 'instead', played: edit, strays, isMistake: true };
    if (topicOf(key) === 'file' && edit.hasEffect) return undefined;

    const isIdle = effectsOf(edit).every((each) => topicOf(each.key) === 'file');
    return { kind: isIdle ? 'idle' : 'omitted', played: edit, isMistake: isIdle && topicOf(wanted.key) !== 'file' };
  }

  const isOfClone = key.startsWith('meta ') && /^pcs resource (meta|update) \S+-clone /.test(step.command);
  const cloning =
    isOfClone &&
    model.attempts.findLast((played) =>
      effectsOf(played).some((each) => each.subject === subject && /^(cloned|meta promotable)$/.test(each.key)),
    );
  if (cloning && wanted.was.now === false)
    return { kind: 'omitted', played: cloning, isMistake: !model.vouchesFor(cloning.line) };

  const owner = subject.startsWith('resource ') ? 'agent' : /^user \S+(?= in )/.exec(key)?.[0];
  if (owner === undefined || wanted.was.now !== false) return undefined;
  const thing = { subject, key: owner, now: true };
  const creation = historyOf(work).changesOf(thing).at(-1);
  if (!creation?.effect.now || model.vouchesFor(creation.played.line)) return undefined;

  // The model may set it with a later command, which is then just not typed yet.
  const inModel = model.replay && historyOf(model.replay);
  const isPartOfCreation = inModel?.changesOf(wanted)[0]?.played === inModel?.changesOf(thing)[0]?.played;
  return isPartOfCreation ? { kind: 'omitted', played: creation.played, isMistake: true } : undefined;
}

/** Whether a thing of the wanted kind has a near name, or the wanted name in another role. */
function isNear({ subject, key }: Effect, wanted: Effect): boolean {
  if (subject !== wanted.subject) return key === wanted.key && isTypo(subject, wanted.subject) && key === 'agent';

  const placed = (text: string) => /^constraint (?:other location rsc=|location )(\S+)/.exec(text)?.[1];
  if (placed(key) && placed(key) === placed(wanted.key) && wanted.key.includes(' rule ')) return true;

  const name = wanted.key.split(' ').at(-1) as string;
  return key.startsWith('firewall ') || isTypo(key, wanted.key) || (name.includes(':') && key.endsWith(` ${name}`));
}

const isMadeBy = (played: PlayedLine, fact: Fact): boolean =>
  effectsOf(played).some((each) => idOf(each) === idOf(fact) && (each.now || (each.boot && !each.was.boot)));

/** Whether a thing is for another machine what the wanted one is for its own, as two ACLs are. */
function isSibling({ world }: Inquiry, one: Fact, wanted: Fact): boolean {
  const withoutMachines = ({ key, subject }: Fact) =>
    Object.keys(world.machines).reduce((text, name) => text.replaceAll(name, '*'), `${subject} ${key}`);
  return (
    !one.key.startsWith('constraint ') && idOf(one) !== idOf(wanted) && withoutMachines(one) === withoutMachines(wanted)
  );
}

/** What the model has too, if with another value, was meant as that. So was a constraint for other resources. */
function hasOtherPurpose({ model }: Inquiry, made: Fact, wanted: Fact): boolean {
  if (idOf(made) === idOf(wanted)) return false;
  if (model.replay && historyOf(model.replay).changesOf(made).at(-1)?.effect.now) return true;

  const resourceOf = ({ key }: Fact) => /^constraint location (\S+)/.exec(key)?.[1];
  const [one, other] = [made, wanted].map(resourceOf);
  return !model.replay && one !== other;
}

/** Whether the lab gives a line for the machine of `step` only, and it was not typed there. */
function isMisplaced({ model, work }: Inquiry, line: Line, step: Line): boolean {
  const isSame = (other: Line) => model.nearest.likeness.of(line, other) === 1;
  if (isSamePlace(line, step) || !isSame(step) || !model.vouchesFor(step)) return false;

  const others = model.attempts.filter((each) => each.line.machine !== line.machine && isSame(each.line));
  if (others.some((each) => each.line.machine === step.machine)) return false;

  // A guide may give a line once, and say in words that the other nodes need it too.
  return work.lab.solutions.length > 0 || others.every((each) => model.vouchesFor(each.line));
}

/** A line that was meant to have the effect, but failed, did something else, or ran on another machine. */
function attempt(inquiry: Inquiry, wanted: Effect, step: Line): Origin | undefined {
  const { model } = inquiry;
  const { likeness } = model.nearest;
  const inModel = model.replay ? historyOf(model.replay).changesOf(wanted) : [];
  const steps = [step, ...inModel.map(({ played }) => played.line)];
  const own = model.attempts.filter(({ line }) => isCommand(line) && !model.vouchesFor(line));

  const misplaced = own.findLast(
    ({ line }) => line.machine !== step.machine && steps.some((each) => isMisplaced(inquiry, line, each)),
  );
  if (misplaced && !mainEffectsOf(misplaced).some((each) => isInModel(inquiry, each)))
    return { kind: 'misplaced', played: misplaced, strays: straysOf(inquiry, misplaced), isMistake: true };

  const nearnessTo = (line: Line, some: readonly Line[]) =>
    Math.max(0, ...some.filter((each) => isSamePlace(line, each)).map((each) => likeness.of(line, each)));
  const isNearest = (line: Line) => nearnessTo(line, steps) >= nearnessTo(line, model.nearest.steps);
  const isClose = ({ line }: PlayedLine) =>
    steps.some((each) => isSamePlace(line, each) && likeness.isClose(line, each)) && isNearest(line);
  const isAlike = ({ line }: PlayedLine) =>
    model.replay && steps.some((each) => verbOf(each.command) === verbOf(line.command)) && isNearest(line);

  // An error that the student has got past is not why the check fails now.
  const lastSuccess = model.attempts.findLastIndex((each) => each.status === 0 && isClose(each));
  const hasFailed = (played: PlayedLine) => played.status !== 0 && model.attempts.indexOf(played) > lastSuccess;

  const nearestFirst = own
    .toReversed()
    .sort((one, other) => nearnessTo(other.line, steps) - nearnessTo(one.line, steps));
  for (const played of nearestFirst) {
    if (hasFailed(played) && isClose(played)) return { kind: 'failed', played, isMistake: true };
    if (wanted.was.now !== false || !isSamePlace(played.line, step)) continue;

    const strays = straysOf(inquiry, played).filter(
      (each) => isMadeBy(played, each) && !isSibling(inquiry, each, wanted) && !hasOtherPurpose(inquiry, each, wanted),
    );
    const ofKind = strays.filter(({ key }) => topicOf(key) === topicOf(wanted.key));
    const isRenamed = ({ key }: Effect) => step.command.includes(`rename ${nameIn(key)} `);
    const near = ofKind.filter(
      (each) => isClose(played) || isRenamed(each) || isNear(each, wanted) || (isAlike(played) && each.key !== 'agent'),
    );
    if (near.length > 0) return { kind: 'instead', played, strays: near, isMistake: true };
  }

  // A firewall service stands for several ports, of which the student may have opened the wrong one.
  const parts = new Set(inModel.flatMap(({ played }) => effectsOf(played).map(idOf)));
  for (const played of topicOf(wanted.key) === 'firewall' ? own : []) {
    const strays = mainEffectsOf(played)
      .filter((each) => topicOf(each.key) === 'firewall' && parts.has(idOf(each)))
      .map((each) => ({ ...each, ...factOf(inquiry.world, each.subject, each.key) }));
    const [port] = strays;
    const origin = port && lastChange(inquiry, { ...wanted, key: port.key, was: port });
    if (port) return origin && !(port.now && port.boot) ? origin : { kind: 'instead', played, strays, isMistake: true };
  }

  const same = model.attempts.findLast(({ line }) => line.machine === step.machine && likeness.of(line, step) === 1);
  if (same?.status === 0) return { kind: 'early', played: same, isMistake: false };

  // Another tool may have been tried on the same thing.
  const names = namesIn(nameIn(wanted.key)).filter(({ length }) => length > 2);
  const isAbout = ({ line }: PlayedLine) =>
    !model.vouchesFor(line) &&
    isSamePlace(line, step) &&
    names.length > 1 &&
    names.every((name) => line.command.includes(name));
  const file = fileWrittenBy(step.command)?.replace(/.*\//, '');
  const isCopy = ({ line: { command, machine } }: PlayedLine) =>
    file && /^(s?cp|rsync) /.test(command) && hasValue(command, file) && `${machine} ${command}`.includes(step.machine);
  const copy = model.attempts.findLast(isCopy);
  if (copy && copy.status !== 0) return { kind: 'failed', played: copy, isMistake: !model.vouchesFor(copy.line) };

  const refused = model.attempts.findLast((each) => hasFailed(each) && (isClose(each) || isAbout(each)));
  if (refused) return { kind: 'failed', played: refused, isMistake: false };

  // What is made on a shared disk is not made again on the other nodes.
  const isShared = /^(volume|disk) /.test(wanted.key);
  const isTypedHere = (line: Line) =>
    model.attempts.some((each) => each.line.machine === step.machine && likeness.of(line, each.line) === 1);
  const repeatable = model.attempts.filter(
    ({ line }) => (!isShared || programOf(line.command) === programOf(step.command)) && !isTypedHere(line),
  );
  const elsewhere = repeatable.find((each) =>
    mainEffectsOf(each).some(
      ({ subject, key, now, boot }) =>
        subject === each.line.machine &&
        subject !== wanted.subject &&
        key === wanted.key &&
        (now === wanted.now || key.endsWith(' password') || (boot !== undefined && boot === wanted.boot)),
    ),
  );
  if (!elsewhere) return unnoticed(inquiry, wanted, step);

  return missedMount(inquiry.world, wanted, elsewhere)
    ? { kind: 'hidden', played: elsewhere, thing: wanted.subject, isMistake: true }
    : { kind: 'elsewhere', played: elsewhere, isMistake: false };
}

/** The cure only lets a node see what another one has made on a shared disk. */
function unnoticed({ model }: Inquiry, wanted: Effect, step: Line): Origin | undefined {
  if (!/^(partprobe|lvmdevices)\b/.test(step.command)) return undefined;

  const played = model.attempts.find(
    (each) => each.line.machine !== step.machine && effectsOf(each).some(({ key, now }) => key === wanted.key && now),
  );
  return played && { kind: 'unnoticed', played, isMistake: false };
}

/** `step` is the command that has the wanted effect. Undefined if no line has to do with it. */
export function originOf(inquiry: Inquiry, wanted: Effect, step: Line): Origin | undefined {
  const direct =
    takenBack(inquiry, step) ??
    wrongScope(inquiry, wanted) ??
    completed(inquiry, step) ??
    onlyInReplay(inquiry, wanted) ??
    hiddenFile(inquiry, wanted) ??
    hiddenLevel(inquiry, wanted, step) ??
    lastChange(inquiry, wanted) ??
    unsynced(inquiry, wanted, step) ??
    otherFile(inquiry, wanted, step);
  if (direct?.isMistake) return direct;

  const attempted = attempt(inquiry, wanted, step);
  if (direct) return attempted?.kind === 'failed' && attempted.isMistake ? attempted : direct;

  const omitted = omission(inquiry, wanted, step);
  const isMisspelled = attempted?.strays?.some(({ key }) => isTypo(key, wanted.key));
  if (omitted?.kind === 'omitted' && attempted?.isMistake && (isMisspelled || attempted.kind === 'failed')) {
    const { attempts } = inquiry.model;
    if (attempts.indexOf(attempted.played) >= attempts.indexOf(omitted.played)) return attempted;
  }
  return omitted?.isMistake || !attempted?.isMistake
    ? (omitted ?? attempted ?? restatement(inquiry, wanted))
    : attempted;
}
