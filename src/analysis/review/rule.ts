import type { Translated } from '../../text/translated';
import { type Cause, type Command, keyOf, onEach } from '../diagnosis/cause';
import type { RuleId } from './rule-ids';

export interface Review {
  /** The rules that were applied. */
  readonly rules: readonly RuleId[];
  readonly findings: readonly ReviewFinding[];
}

/** What a rule says about every weakness of its kind. */
export interface Advice {
  readonly reason: Translated;
  /** The document and section that the rule rests on. */
  readonly source: string;
  readonly cure: Translated;
}

/** `rule` is the cause's kind, and `key` its key. */
export type ReviewFinding = Cause & Advice & { readonly rule: RuleId; readonly key: string };

type Subject = Pick<Cause, 'subject' | 'resources' | 'machines'>;

/** The cure as commands. A plain string can be typed on any node of the cluster. */
type Fix = string | readonly (string | Command)[];

/** One weakness that a rule has seen. It has no subject if it is about the whole cluster. */
export type Observation = Translated & Subject & { readonly fix?: Fix };

export interface Rule<Input> extends Advice {
  /** For the observations that bring none of their own. */
  readonly fix?: (seen: Required<Subject>) => Fix;
  readonly check: (input: Input) => readonly Observation[] | Observation | false;
}

export const run = (command: string) => ({ ko: `\`${command}\` 명령을 실행합니다.`, en: `Run \`${command}\`.` });

/** The cure of a rule that is always the same command. */
export const curedBy = (command: string) => ({ cure: run(command), fix: () => command });

/** `node` is the machine on which commands for the whole cluster are typed. */
export function applyRules<Id extends RuleId, Input>(
  rules: Readonly<Record<Id, Rule<Input>>>,
  input: Input,
  node?: string,
): Review {
  const ids = Object.keys(rules) as Id[];
  const findings = ids.flatMap((rule) => {
    const { check, fix: usualFix, ...advice } = rules[rule];
    return [check(input) || []].flat().map(({ subject, resources = [], machines = [], ko, en, fix }): ReviewFinding => {
      const steps = [fix ?? usualFix?.({ subject: subject ?? '', resources, machines }) ?? []].flat();
      const cause: Cause = {
        kind: rule,
        subject,
        ...(resources.length > 0 && { resources }),
        ...(machines.length > 0 && { machines }),
        text: { ko, en },
        commands: steps.flatMap((step) => (typeof step === 'string' ? onEach(node ? [node] : [], step) : step)),
      };
      return { ...cause, ...advice, rule, key: keyOf(cause) };
    });
  });
  return { rules: ids, findings };
}

/** A weakness in one place. */
interface Sighting {
  readonly subject?: string;
  readonly primitive?: { readonly baseId: string };
  readonly machine?: { readonly name: string };
}

/** One cause gives one finding, so the sightings of a subject become one observation, which names all their places. */
export const bySubject = <T extends Sighting>(
  sightings: readonly T[],
  describe: (first: T & { resources: string[]; machines: string[] }, all: T[]) => Observation,
): Observation[] =>
  [...Map.groupBy(sightings, ({ subject }) => subject ?? '')].map(([, all]) => {
    const resources = [...new Set(all.flatMap(({ primitive }) => primitive?.baseId ?? []))];
    const machines = [...new Set(all.flatMap(({ machine }) => machine?.name ?? []))].sort();
    return { subject: all[0].subject, resources, machines, ...describe({ ...all[0], resources, machines }, all) };
  });

/** One observation for all the nodes or machines that have a weakness, if any has. */
export function aboutNodes(
  nodes: readonly { readonly name: string }[],
  describe: (names: string, machines: string[]) => Observation,
): Observation[] {
  const sightings = nodes.map((machine) => ({ machine }));
  return bySubject(sightings, ({ machines }) => describe(listed(machines), machines));
}

export const about = ({ baseId }: { readonly baseId: string }) => ({ subject: baseId, resources: [baseId] });

export const distinctBy = <T>(items: readonly T[], keyOf: (item: T) => string): T[] =>
  [...Map.groupBy(items, keyOf)].map(([, [first]]) => first);

export const listed = (words: readonly string[]): string => [...new Set(words)].join(', ');
