/** Reads an exercise, without playing it: its commands, its machines and what it takes for granted. */
import { LIMITS } from '../../lab/format/limits';
import { LabError, problemIn } from '../../lab/format/problem';
import type { TopologyFile } from '../../lab/format/schema';
import { planSite, type Site } from '../../lab/format/site/plan';
import type { Language, Translated } from '../../text/translated';
import { type FrontMatter, frontMatterOf, normalized } from '../explicit/front-matter';
import { ASSUMED, IMPORT } from '../messages';
import { captures, languageIn } from '../patterns';
import { prerequisitesOf, setupScript } from '../prerequisites';
import { assumesCluster, givenPassword } from '../prerequisites/cluster';
import { ADDRESS } from '../site/addresses';
import { findHost, type Host, hostsOf, newHost } from '../site/machines';
import { procedureOf } from '../site/procedure';
import { castOf, type Roster, rosterOf } from '../site/roles';
import { type Source, sourceOf } from '../site/source';
import { topologyOf } from '../site/topology';
import type { Cast } from './cast';
import { entriesByPart, type Passage, passagesOf } from './exercise';
import { commandTest, type IsCommand } from './known-commands';
import { plainText } from './markup';

export interface Exercise {
  /** The name of its file, for messages. */
  readonly file: string;
  readonly text: string;
}

export interface Document {
  readonly file: string;
  readonly matter: FrontMatter;
  readonly language: Language;
  readonly source: Source;
  readonly isCommand: IsCommand;
}

/** An exercise on particular machines. */
export interface Staging {
  readonly cast: Cast;
  readonly topology?: TopologyFile;
  readonly passages: readonly Passage[];
  readonly nodes: readonly string[];
  /** The machines whose names are in neither the text nor its front matter. */
  readonly invented?: readonly string[];
  /** The text of before.sh. */
  readonly before: string;
  readonly assumptions: readonly Translated[];
  /** What a reader answers when asked for the password of hacluster. */
  readonly password?: string;
}

/** Far more than the machines of a site can have. */
const ADDRESSES_MAX = 300;

/** Throws LabError if it is too long, or if its settings can't be read. */
export async function readDocument({ file, text }: Exercise): Promise<Document> {
  if (text.length > LIMITS.text) throw new LabError([problemIn(file, IMPORT.tooLong(LIMITS.text))]);
  if (new Set(captures(text, new RegExp(ADDRESS, 'g'))).size > ADDRESSES_MAX)
    throw new LabError([problemIn(file, IMPORT.tooManyAddresses(ADDRESSES_MAX))]);

  const written = frontMatterOf(normalized(text));
  if (written.problems.length > 0) throw new LabError(written.problems.map((problem) => ({ ...problem, file })));

  const matter = written.settings.version ? written : { ...written, body: plainText(written.body) };
  const isCommand = await commandTest();
  const source = sourceOf(matter.body, entriesByPart(matter.body, isCommand));
  checkCount(file, source.entries.length);
  return { file, matter, language: languageIn(matter.body), source, isCommand };
}

export function checkCount(file: string, commands: number): void {
  if (commands > LIMITS.commands) throw new LabError([problemIn(file, IMPORT.tooManyCommands(LIMITS.commands))]);
}

/** Throws LabError if there are too many commands. */
export function passagesFor({ file, source, isCommand }: Document, cast: Cast): Passage[] {
  const passages = passagesOf(source.text, isCommand, cast);
  checkCount(file, passages.flatMap(({ commands }) => commands.flatMap(({ machines }) => machines)).length);
  return passages;
}

/** The roles of machines that are given rather than inferred. */
function rosterOn(site: Site, source: Source, stated?: readonly string[]): Roster {
  const found = hostsOf(source);
  const hostFor = (name: string, addresses: readonly string[], aliases: readonly string[] = []): Host => {
    const known = findHost(found, name) ?? newHost(name);
    const label = known.addresses.map((each) => each.label).join(' ');
    return {
      name,
      aliases: [name, ...known.aliases, ...aliases],
      addresses: addresses.map((address) => ({ names: [], address, label })),
    };
  };
  const guests = site.machines.map(({ name, cards }) =>
    hostFor(
      name,
      cards.map(({ address }) => address),
      cards.flatMap(({ names }) => names),
    ),
  );
  const { nodes, storage, arbiter, client } = rosterOf(source, guests, stated);
  const given = (host?: Host) => guests.find((each) => each === host);
  const present = nodes.filter(given);
  return {
    guests,
    nodes: present.length > 0 ? present : guests,
    hypervisor: hostFor(site.hypervisor.name, [site.hypervisor.address]),
    storage: given(storage),
    arbiter: given(arbiter),
    client: given(client),
  };
}

function inventedNames({ matter }: Document, { guests }: Roster): string[] {
  const words = new Set((matter.head + matter.body).match(/[\w-]+/g));
  return guests.filter(({ name, isAssumed }) => isAssumed && !words.has(name)).map(({ name }) => name);
}

interface SiteOptions {
  /** The author's description, instead of the inferred one. */
  readonly topology?: TopologyFile;
  /** The cluster's nodes, once the front matter has them. */
  readonly nodes?: readonly string[];
  /** Leaves /etc/hosts to the reader if the exercise fills it, so that the step can be graded. */
  readonly isGraded?: boolean;
}

/** Stages an exercise on its author's machines. */
export async function onOwnSite(document: Document, options: SiteOptions): Promise<Staging> {
  const { source, language } = document;
  const roster = options.topology
    ? rosterOn(planSite(options.topology), source, options.nodes)
    : rosterOf(source, hostsOf(source, options.nodes), options.nodes);
  const cast = castOf(roster);
  const passages = passagesFor(document, cast);
  const procedure = procedureOf(
    source,
    passages.flatMap(({ commands }) => commands),
    cast,
    roster.hypervisor?.name ?? 'host',
  );

  const writers = procedure.machinesTyping(/(>|tee( -a)?) ?\/etc\/hosts/);
  const writesHosts =
    options.isGraded === true && !assumesCluster(source) && cast.nodes.every((node) => writers.includes(node));
  const topology = options.topology ?? topologyOf(procedure, roster, writesHosts);
  const site = planSite(topology);
  const prerequisites = await prerequisitesOf({ ...procedure, site });

  const namesOf = (hosts: readonly { name: string }[]) => hosts.map(({ name }) => name).join(', ');
  const unnamed = namesOf(roster.guests.filter(({ isAssumed }) => isAssumed));
  const unaddressed = namesOf(roster.guests.filter(({ addresses }) => addresses.length === 0));
  const ready = namesOf(site.machines.filter(({ prepared }) => prepared === 'ready'));
  const assumptions = [
    ...(unnamed ? [ASSUMED.machines(unnamed)] : []),
    ...(unaddressed ? [ASSUMED.addresses(unaddressed)] : []),
    ...(ready ? [ASSUMED.ready(ready)] : []),
    ...prerequisites.map(({ text }) => text),
  ];
  const password = givenPassword(source) ?? site.password;
  return {
    cast,
    passages,
    nodes: cast.nodes,
    invented: inventedNames(document, roster),
    topology,
    before: setupScript(prerequisites, language),
    assumptions,
    password,
  };
}
