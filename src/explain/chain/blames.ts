/** Tells one mistake: the fact, the line that left it so, and what that line doesn't show. */
import { distinctBy } from '../../analysis/review/rule';
import { factOf } from '../../lab/effects';
import { isWarning } from '../../lab/effects/principal';
import { joined, type Translated } from '../../text/translated';
import { addedStep } from '../added-step';
import type { Blame, Quote } from '../card/blame';
import { adviceFor } from '../card/correction';
import { NOTES } from '../card/notes';
import { placeOf } from '../cause';
import { isSamePlace } from '../edits/likeness';
import { pathsIn } from '../edits/tokens';
import { nameOf } from '../line-names';
import type { Model } from '../model/model';
import { errorOf } from '../quotation';
import { reversed } from '../repair/fact-updates';
import { asTyped, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Advice } from './advice';
import type { Cure } from './cure';
import { writtenSetting } from './file-origins';
import { effectsOfLine, haveSameValues, kindOf, telling } from './history';
import { hasPlantedFault, type Inquiry } from './inquiry';
import type { Link } from './links';
import { modelStepsFor, skippedSteps } from './model-steps';
import type { Origin } from './origin';
import { factText, lacksOnlyName, lookFor } from './statements';
import { scopeNote } from './wrong-scope';
import { correctionOf, overridesDefault } from './wrong-word';

type Links = readonly [Link, ...Link[]];

/** With these, the line and its note say what the fact is. */
const EVIDENT = /^(temporary|pending|discarded|hidden|unread|failed|replaced|misplaced|elsewhere|scope)$/;

/** That one of `lines` is one of the skipped `steps`, typed on a machine for which the lab doesn't give it. */
function machineNote(model: Model, lines: readonly PlayedLine[], steps: readonly Line[]): Translated | undefined {
  for (const { line } of lines) {
    const step = steps.find((each) => !isSamePlace(line, each) && model.nearest.likeness.of(line, each) === 1);
    if (step && !model.vouchesFor(line)) return NOTES.misplaced(nameOf(line), line.machine, step.machine);
  }
  return undefined;
}

/** The student has saved or reloaded, but before the line that needed it, or on another machine. */
function missedNote(model: Model, links: Links, played: PlayedLine): Translated | undefined {
  const at = model.attempts.indexOf(played);
  const steps = modelStepsFor(model, links[0]).filter((step) => !model.nearest.missing.includes(step));
  const isStep = ({ machine, command }: Line) =>
    steps.some((step) => step.machine === machine && step.command === command);

  const early = model.attempts
    .slice(0, at)
    .find(({ line, status }) => status === 0 && /save|reload|restart/.test(line.command) && isStep(line));
  if (early) return NOTES.premature(nameOf(early.line));
  return machineNote(model, model.attempts.slice(at + 1), skippedSteps(model, links));
}

function adviceNote([first, second]: readonly Advice[]): Translated | undefined {
  const note = first && adviceFor(first, first.line.command);
  const further = second && adviceFor(second, second.line.command);
  if (!note || !further) return note;

  // Advice that is for one line must not seem to be for the next too.
  const label = second.line.command === first.line.command ? NOTES.forSame : NOTES.forSecond;
  return joined(note, label(further));
}

function pathNote(path: string, move: Line): Translated {
  const right = pathsIn(move.command).at(-1) ?? path;
  const ending = /\.\w+$/.exec(right)?.[0];
  return ending && right === path.replace(/\.\w+$/, '') + ending ? NOTES.wrongEnding(ending) : NOTES.tryValue(right);
}

function notesOf({ model }: Inquiry, cure: Cure, links: Links, origin: Origin, advice?: Translated) {
  const [link] = links;
  const { kind, played, thing = '' } = origin;
  const { line } = played;
  const wantedOn = [...new Set(links.map(({ wanted }) => wanted.subject))].join(', ');
  const typedOn = placeOf(links.map(({ step }) => step));

  switch (kind) {
    case 'failed': {
      const first = cure.typed[0]?.line;
      const isRetried = first?.machine === line.machine && first.user === line.user && first.command === line.command;
      return [NOTES.failed(errorOf(played)), isRetried && !line.keys ? NOTES.worksNow : advice];
    }
    case 'set':
    case 'instead':
    case 'omitted':
    case 'default': {
      if (overridesDefault(link, line)) return [NOTES.onlyDefault];

      const ignored = factText(origin.strays?.filter(isWarning) ?? []);
      return [machineNote(model, [played], model.nearest.missing) ?? advice ?? ignored];
    }
    case 'scope':
      return [scopeNote(origin, link.wanted)];
    case 'overwritten':
      return [advice ?? NOTES.overwritten];
    case 'idle': {
      const setting = writtenSetting(played, link.wanted);
      if (setting?.text.startsWith('#')) return [NOTES.isComment];
      if (advice) return [advice];
      return [setting?.section ? NOTES.inSection(setting.section) : NOTES.idle(wantedOn)];
    }
    case 'temporary':
    case 'pending':
      return [NOTES[kind], missedNote(model, links, played)];
    case 'elsewhere':
      return [NOTES.elsewhere(wantedOn)];
    case 'early':
    case 'unnoticed':
      return [];
    case 'hidden':
      return [NOTES.hidden(line.machine, thing)];
    case 'misplaced':
      return [NOTES.misplaced(nameOf(line), line.machine, typedOn || link.step.machine)];
    case 'unread':
      return [asTyped(line).includes(thing) ? undefined : NOTES.writtenTo(thing), pathNote(thing, link.step)];
    default:
      return [NOTES[kind]];
  }
}

function quotesOf(inquiry: Inquiry, cure: Cure, link: Link, advice: readonly Advice[]): Quote[] {
  const { origin, wanted } = link;
  // That line is right. What is missing comes after it.
  if (!origin || origin.kind === 'early' || origin.kind === 'unnoticed') return [];

  const { kind, played, other, thing } = origin;
  const correction = correctionOf(inquiry, cure, link, origin);
  const suspect = correction?.from ?? '';
  const isReplayed = link.isBorneOut || (correction && advice.some(({ from }) => from === suspect));
  const word = suspect || (kind === 'hidden' ? undefined : thing);
  const written = correction || kind === 'unread' ? correction?.written : writtenSetting(played, wanted)?.text;
  const quote: Quote = { line: played.line, word, written, evidence: isReplayed ? 'replay' : undefined };
  return other && kind !== 'overwritten' ? [quote, { line: other.line, isContext: true }] : [quote];
}

/** Lines that failed because of the mistake, and are only typed again, don't count. Nor does a cleanup. */
function isOnlyChange({ typed }: Cure, links: Links): boolean {
  const [{ wanted }] = links;
  const isOwn = (line: Line) => !line.completes || links.some(({ step }) => step === line);
  const changes = typed
    .filter(({ line }) => isOwn(line))
    .flatMap(({ line, before, ended }) => telling(effectsOfLine(line, before, ended), line))
    .filter(({ key, isDetail }) => !isDetail && !/^(node failures |file .* content$)/.test(key));

  return [...changes, ...links.map((link) => link.wanted)].every((each) => kindOf(each) === kindOf(wanted));
}

function withoutLine(inquiry: Inquiry, { wanted, step, isUntraced }: Link): Pick<Blame, 'kind' | 'quotes' | 'note'> {
  if (isUntraced) return { kind: 'missing', quotes: [] };

  const added = addedStep(step, inquiry.work);
  const isAsGiven = haveSameValues(factOf(inquiry.work.start, wanted.subject, wanted.key), wanted.was);
  const isPlanted = added.quotes.length === 0 && hasPlantedFault(inquiry) && isAsGiven;
  return isPlanted ? { kind: 'given', quotes: [], note: NOTES.given } : added;
}

export function blameOf(inquiry: Inquiry, cure: Cure, links: Links, advice: readonly Advice[]): Blame {
  const [link] = links;
  const { origin } = link;
  const wanted = links.map((each) => each.wanted);
  const facts = wanted.map(reversed).filter((each) => !lacksOnlyName(inquiry, each));
  const common = {
    wanted,
    steps: links.map(({ step }) => step),
    isOnlyChange: isOnlyChange(cure, links),
    // The student has added a level, so it would be confusing to say that there is none.
    fact: factText(facts.filter(({ key }) => !origin?.isMistake || !key.startsWith('node fencing '))),
    look: lookFor(inquiry.world, reversed(link.wanted)),
  };
  if (!origin) return { ...common, ...withoutLine(inquiry, link) };

  const quoted = distinctBy(links, (each) => each.origin?.played.line.command ?? '');
  const correction = adviceNote(advice);
  const notes = notesOf(inquiry, cure, links, origin, correction).filter((each) => each !== undefined);

  return {
    ...common,
    kind: origin.isMistake ? 'line' : 'missing',
    origin: origin.kind,
    quotes: quoted.flatMap((each) => quotesOf(inquiry, cure, each, advice)),
    isEvident: correction !== undefined || EVIDENT.test(origin.kind),
    note: notes.length > 0 ? joined(...notes) : undefined,
  };
}
